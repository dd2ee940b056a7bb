import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Project, ts } from 'ts-morph';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const reference = readFileSync(join(root, 'grader/docs/AUTHORING-REFERENCE.md'), 'utf8');
const project = new Project({
  compilerOptions: { noLib: true, types: [], moduleResolution: ts.ModuleResolutionKind.Bundler },
});

/** Returns the names that an editor offers in an import from this module, and whether it strikes them through. */
function completionsOf(module: string): readonly { name: string; isDeprecated: boolean }[] {
  const text = `import {} from '${module}';`;
  const file = project.createSourceFile(join(import.meta.dirname, 'unsaved.ts'), text, { overwrite: true });
  const service = project.getLanguageService().compilerObject;
  return (service.getCompletionsAtPosition(file.getFilePath(), text.indexOf('}'), {})?.entries ?? [])
    .filter(({ kind }) => kind !== ts.ScriptElementKind.keyword)
    .map(({ name, kindModifiers = '' }) => ({ name, isDeprecated: kindModifiers.includes('deprecated') }));
}

function codeSpansOf(markdown: string): readonly string[] {
  return Array.from(markdown.matchAll(/`([^`\n]+)`/g), ([, code = '']) => code);
}

const completions = completionsOf('./suite.ts');
const publicNames = completions.filter(({ isDeprecated }) => !isDeprecated).map(({ name }) => name);
const otherNames = completions.filter(({ isDeprecated }) => isDeprecated).map(({ name }) => name);

test('editors strike through exactly the internal names', () => {
  expect(otherNames).toEqual(completionsOf('./suite-internal.ts').map(({ name }) => name));
});

test("the reference's index lists exactly the public names that belong to no protocol", () => {
  const protocolNames = completionsOf('./suite-protocols.ts').map(({ name }) => name);
  const [, table = ''] = /^### Index of names$[^|]*((?:\|.*\n)+)/m.exec(reference) ?? [];
  expect(codeSpansOf(table).toSorted()).toEqual(publicNames.filter((name) => !protocolNames.includes(name)).toSorted());
});

test('the reference describes no internal name', () => {
  expect(codeSpansOf(reference).filter((code) => otherNames.includes(code.replace(/\(.*/, '')))).toEqual([]);
});

test("the grader's files that the reference cites exist", () => {
  const paths = codeSpansOf(reference).filter((code) => code.startsWith('grader/'));
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
