// Instructors read the shipped suites and copy their tests, so all of them follow one layout.

import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Project, type SourceFile } from 'ts-morph';
import { describe, expect, test } from 'vitest';
import { completionsOf } from '../testing/completions.ts';
import { releasedTasks } from './lessons/released-tasks.ts';

const HELPER_NAME = /^(fuzz|sizes|([a-z-]+-)?(calls|rows|checks|scenarios|models))\.ts$/;
/** Leaves room for a few constants, such as the rule that most tests cite. */
const LINES_BEFORE_TESTS_MAX = 12;

const project = new Project({ useInMemoryFileSystem: true });
const publicNames = completionsOf('suite.ts');
const protocolNames = completionsOf('suite-protocols.ts');

/** Parses these files and the helpers that they import. So a course's own files in the folder are left out. */
function parseWithHelpers(paths: Iterable<string>) {
  const pending = new Set(paths);
  const files: SourceFile[] = [];
  for (const path of pending) {
    const file = project.createSourceFile(path, readFileSync(path, 'utf8'));
    files.push(file);
    for (const { text } of file.getImportStringLiterals().map(({ compilerNode }) => compilerNode))
      if (text.startsWith('.')) pending.add(join(dirname(path), text));
  }
  return files;
}

describe.each(releasedTasks)('$id', ({ folder, manifest }) => {
  const suites = new Set(manifest.tests.filter(({ added }) => !added).map(({ suite }) => `${suite}.test.ts`));
  const files = parseWithHelpers([...suites, 'fuzz.ts'].map((name) => join(folder, 'hidden', name)));
  const nameOf = (file: SourceFile) => basename(file.getFilePath());

  test.each([...suites])('%s opens with its purpose, and then its tests', (name) => {
    const file = project.getSourceFileOrThrow(join(folder, 'hidden', name));
    expect(file.getFullText()).toMatch(/^(\/\/ .*\n)+\nimport /);
    const firstTest = file.getStatements().find((statement) => /^(test\(|for )/.test(statement.getText()));
    const importsEnd = Math.max(...file.getImportDeclarations().map((one) => one.getEndLineNumber()));
    expect((firstTest?.getStartLineNumber() ?? Infinity) - importsEnd).toBeLessThanOrEqual(LINES_BEFORE_TESTS_MAX);
    const helpers = [...file.getFunctions(), ...file.getInterfaces(), ...file.getClasses()];
    expect(helpers.map((helper) => helper.getName())).toEqual([]);
  });

  test('its helper files have the usual names', () => {
    expect(files.map(nameOf).filter((name) => !suites.has(name) && !HELPER_NAME.test(name))).toEqual([]);
  });

  test('of the harness, it imports only names of #harness/suite', () => {
    const imports = files.flatMap((file) => file.getImportDeclarations());
    const others = imports.flatMap((declaration) => {
      const from = declaration.getModuleSpecifierValue();
      const names = from.startsWith('#harness') ? declaration.getNamedImports().map((one) => one.getName()) : [];
      return names.filter((name) => from !== '#harness/suite' || !publicNames.includes(name));
    });
    expect(others).toEqual([]);
  });

  test('it gives no second meaning to a name that every suite may use', () => {
    const declared = files.flatMap((file) => [
      ...file.getVariableDeclarations(),
      ...file.getFunctions(),
      ...file.getTypeAliases(),
      ...file.getInterfaces(),
    ]);
    const names = declared.map((declaration) => declaration.getName() ?? '');
    expect(names.filter((name) => publicNames.includes(name) && !protocolNames.includes(name))).toEqual([]);
  });
});
