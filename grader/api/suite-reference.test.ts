import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { completionsOf } from '../testing/completions.ts';

const root = join(import.meta.dirname, '../..');
const reference = readFileSync(join(root, 'grader/docs/AUTHORING-REFERENCE.md'), 'utf8');

function codeSpansOf(markdown: string): readonly string[] {
  return Array.from(markdown.matchAll(/`([^`\n]+)`/g), ([, code = '']) => code);
}

const completions = completionsOf('suite.ts');
const publicNames = completions.filter(({ isDeprecated }) => !isDeprecated).map(({ name }) => name);
const otherNames = completions.filter(({ isDeprecated }) => isDeprecated).map(({ name }) => name);

test('editors strike through exactly the deprecated names', () => {
  expect(otherNames).toEqual(completionsOf('suite-deprecated.ts').map(({ name }) => name));
});

test("the reference's index lists exactly the public names that belong to no protocol", () => {
  const protocolNames = completionsOf('suite-protocols.ts').map(({ name }) => name);
  const [, table = ''] = /^### Index of names$[^|]*((?:\|.*\n)+)/m.exec(reference) ?? [];
  expect(codeSpansOf(table).toSorted()).toEqual(publicNames.filter((name) => !protocolNames.includes(name)).toSorted());
});

test('the reference describes deprecated names only in its last section', () => {
  const current = reference.replace(/^## Deprecated names$(?![^]*^## )[^]*/m, '');
  expect(codeSpansOf(current).filter((code) => otherNames.includes(code.replace(/\(.*/, '')))).toEqual([]);
});

test("the grader's files that the reference cites exist", () => {
  const paths = codeSpansOf(reference).filter((code) => code.startsWith('grader/'));
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
