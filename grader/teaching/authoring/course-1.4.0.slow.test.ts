import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { loadCatalogue } from '../../grading/diagnosis/load-mistakes.ts';
import type { RunResult } from '../../grading/results/model.ts';
import { workbookWithProtocol } from '../../testing/workbook-with-protocol.ts';

// `testing/course-1.4.0` has the files of a course that follows the manuals of 1.4.0, and passes that release's checks.
// Never edit them: if one stops working, so do real courses. Their suffix `.txt` keeps formatters and refactorings away.

const repository = join(import.meta.dirname, '../../..');
const course = join(repository, 'grader/testing/course-1.4.0');

const book = await workbookWithProtocol("export { tokenRing } from './token-ring/index.ts';", ({ root, write }) => {
  cpSync(join(repository, 'tasks'), join(root, 'tasks'), { recursive: true });
  for (const file of glob.sync('**/*.txt', { cwd: course }))
    write(file.replace(/\.txt$/, ''), readFileSync(join(course, file), 'utf8'));
});
const { grade } = gradeIn(book);
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');

/** Grades the task's reference, with an edit, as the learner's file. */
async function gradeEdited(task: string, file: string, find = '', replace = ''): Promise<RunResult['tasks'][number]> {
  book.write(`tasks/${task}/${file}`, read(`solutions/${task}/${file}`).replace(find, replace));
  const { out, err } = await grade(task, '--json');
  expect(err).toBe('');
  return (JSON.parse(out) as RunResult).tasks[0] ?? expect.fail(`${task} was not graded.`);
}

/** Runs `grade dev check`, and returns its exit code and errors. */
async function check(...args: string[]): Promise<readonly unknown[]> {
  const { code, out } = await grade('dev', 'check', ...args, '--json');
  const { problems, tasks } = JSON.parse(out) as { problems: string[]; tasks: { problems: string[] }[] };
  return [code, ...problems, ...tasks.flatMap((task) => task.problems)];
}

test('its own task passes the check, and is graded and diagnosed', async () => {
  expect(await check('task-21')).toEqual([0]);
  expect(await gradeEdited('task-21-majority', 'majority.ts')).toMatchObject({ points: 20 });
  const wrong = await gradeEdited(
    'task-21-majority',
    'majority.ts',
    'floor(servers.length / 2) + 1',
    'ceil(servers.length / 2)',
  );
  expect(wrong).toMatchObject({ diagnoses: [{ mistake: 'L21-HALF' }] });
});

test('its test, mistake and mutants in a shipped task pass the check, and count in a grading', async () => {
  expect(await check('--mistake', 'OURS-THREE')).toEqual([0]);
  expect(await gradeEdited('task-03-commitment', 'commitment.ts')).toMatchObject({ points: 22 });
  const wrong = await gradeEdited('task-03-commitment', 'commitment.ts', 'Math.floor(voters.length / 2) + 1', '3');
  expect(wrong.tests.find(({ name }) => name === 'counts a majority of our seven servers')?.verdict).toBe('fail');
  expect(wrong.diagnoses?.[0]?.mistake).toBe('OURS-THREE');
});

test("its checklist joins the shipped task's", async () => {
  const { checklist } = await loadCatalogue(book.root, ['task-03-commitment']);
  expect(checklist.filter(({ file }) => file.endsWith('/our-checklist.ts'))).toMatchObject([{ step: 1 }]);
});

test('its protocol is simulated, explored and replayed, and its checklist gives a hint', async () => {
  expect(await gradeEdited('task-77-token-ring', 'token-ring.ts')).toMatchObject({ points: 20 });
  const wrong = await gradeEdited('task-77-token-ring', 'token-ring.ts', 'if (token.turn <= state.turn) return;', '');
  expect(wrong.tests.map(({ failure }) => failure?.rule?.id)).toEqual(['ONE-TOKEN', 'ONE-TOKEN']);
  expect((await grade('replay', 'task-77')).out).toMatch(/S1 ──token\(turn 1\)──▶ S2\n[^]*S2 has the token/);
  expect((await grade('hint', 'task-77', '--all')).out).toContain('A duplicate of an old token is taken again.');
});

test("its protocol's task passes the check once the contract documents the exports", async () => {
  const advice =
    'tasks/task-77-token-ring/contract.ts. In `Exports`, declare `onToken` and `passOn` with a doc comment';
  expect(await check('task-77')).toEqual([1, expect.stringContaining(advice)]);
  const refused = await grade('dev', 'starters', 'task-77');
  expect([refused.code, refused.err.replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(advice)]);

  const contract = 'tasks/task-77-token-ring/contract.ts';
  book.write(contract, read(contract).replaceAll(/^ {2}(?=\w+\()/gm, '  /** Handles an event. */\n  '));
  expect((await grade('dev', 'starters', 'task-77')).code).toBe(0);
  expect(await check('task-77')).toEqual([0]);
});
