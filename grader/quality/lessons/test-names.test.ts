import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ts } from 'ts-morph';
import { expect, test } from 'vitest';
import { globWorkbook } from '../../workbook/archive.ts';
import { REWORDED_TESTS } from '../../workbook/reworded-tests.ts';
import { solutionFolder, taskFolder } from '../../workbook/task-folders.ts';
import { releasedTasks } from './released-tasks.ts';

const root = join(import.meta.dirname, '../../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

/** Returns the string literals of a TypeScript or JSON file. */
function stringsIn(file: string): readonly string[] {
  const strings: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node)) strings.push(node.text);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, read(file), ts.ScriptTarget.Latest));
  return strings;
}

test.each(releasedTasks)('$id calls each test by one name', ({ id }) => {
  const { tests } = JSON.parse(read(`${taskFolder(id)}/task.json`)) as { tests: readonly object[] };
  expect(tests.filter((one) => 'title' in one)).toEqual([]);
  const earlier = Object.entries(REWORDED_TESTS[id] ?? {}).filter(([released, current]) => released !== current);
  // A course's own mistakes, whose mutants are in other files, may use either name.
  const shipped = ['CHECKLIST', ...stringsIn(`${solutionFolder(id)}/mutants.ts`)];
  const mistakes = globWorkbook(root, `${taskFolder(id)}/mistakes/*.ts`).filter((file) =>
    shipped.includes(basename(file, '.ts').toUpperCase()),
  );
  const files = [
    `${taskFolder(id)}/task.json`,
    ...mistakes,
    'tasks/shared-mistakes/*.ts',
    `${solutionFolder(id)}/{,paper-rules.}mutants.ts`,
    `${solutionFolder(id)}/steps/*`,
  ].flatMap((pattern) => globWorkbook(root, pattern));
  const edits = files.flatMap((file) => {
    const strings = stringsIn(file);
    return earlier
      .filter(([released]) => strings.includes(released))
      .map(([released, current]) => `${file}: replace “${released}” with “${current}”`);
  });
  expect(edits).toEqual([]);
});
