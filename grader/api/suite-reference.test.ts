import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { completionsOf } from '../testing/completions.ts';

const root = join(import.meta.dirname, '../..');
const reference = readFileSync(join(root, 'grader/docs/AUTHORING-REFERENCE.md'), 'utf8');

function codeSpansOf(markdown: string): readonly string[] {
  return Array.from(markdown.matchAll(/`([^`\n]+)`/g), ([, code = '']) => code);
}

const publicNames = completionsOf('suite.ts');

test("the reference's index lists exactly the public names that belong to no protocol", () => {
  const protocolNames = completionsOf('suite-protocols.ts');
  const [, table = ''] = /^### Index of names$[^|]*((?:\|.*\n)+)/m.exec(reference) ?? [];
  expect(codeSpansOf(table).toSorted()).toEqual(publicNames.filter((name) => !protocolNames.includes(name)).toSorted());
});

test("the grader's files that the reference cites exist", () => {
  const paths = codeSpansOf(reference).filter((code) => code.startsWith('grader/'));
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
