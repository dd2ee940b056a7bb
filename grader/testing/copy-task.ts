import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { makeStarter } from '../teaching/authoring/make-starter.ts';
import type { Task } from '../grading/results/model.ts';
import { globWorkbook } from '../grading/workbook/archive.ts';
import type { FixtureWorkbook } from './workbook.ts';
import { taskFolder } from '../grading/workbook/task-folders.ts';
import { titleOf } from '../grading/results/test-title.ts';

const repository = join(import.meta.dirname, '../..');

/** Matches the title of every hidden test except six slow ones of tasks 1, 3 and 5. */
export const SHORT_TESTS: RegExp =
  /^(?!repairs followers|replicates despite|keeps committed entries|never loses a committed|recovers from crashes|never elects a server)/;

/**
 * Copies a shipped task into a fixture workbook, with its unsolved starter file in place of the learner's work. With
 * `only`, the task keeps just the hidden tests whose names match, which makes grading it cheap.
 */
export function copyTask({ root, write }: FixtureWorkbook, id: string, only?: RegExp): void {
  const folder = taskFolder(id);
  const read = (path: string): string => readFileSync(join(repository, path), 'utf8');
  cpSync(join(repository, folder), join(root, folder), { recursive: true });
  // Tests of the grader expect the shipped points, so leave out the suites that a course has added.
  for (const list of globWorkbook(root, `${folder}/hidden/*.json`))
    for (const path of [list, list.replace(/\.json$/, '.test.ts')]) rmSync(join(root, path), { force: true });
  // Lessons link to these.
  for (const path of ['README.md', 'ctx.md', 'glossary.md', 'figures'])
    cpSync(join(repository, 'tasks', path), join(root, 'tasks', path), { recursive: true });
  const manifest = JSON.parse(read(`${folder}/task.json`)) as Task['manifest'];
  write(`${folder}/${manifest.file}`, makeStarter({ id, manifest, contract: read(`${folder}/contract.ts`) }));
  if (!only) return;

  const tests = manifest.tests.filter((test) => only.test(titleOf(test)));
  if (tests.length === 0) throw new Error(`No test of ${id} matches ${String(only)}.`);
  write(`${folder}/task.json`, JSON.stringify({ ...manifest, tests }));
  // The grader rejects a suite that registers a test which task.json doesn't list.
  const listed = JSON.stringify(tests.map(titleOf));
  const filter = `function listedTest(title, body) { if (${listed}.includes(title)) test(title, body); }\n`;
  for (const path of globWorkbook(root, `${folder}/hidden/*.test.ts`)) {
    const isUsed = tests.some(({ suite }) => path.endsWith(`/${suite}.test.ts`));
    if (isUsed) write(path, read(path).replace(/^test\(/gm, 'listedTest(') + filter);
    else rmSync(join(root, path));
  }
}
