import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { saveLastRun } from '../../../learning/progress/last-run.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const TASK = 'task-01-one';
const LESSON = `### Step 1: Vote

<details>
<summary>Walkthrough</summary>

Vote once.

</details>

### Step 2: Count

<details>
<summary>Why this fails</summary>

A vote can arrive twice.

</details>

<details>
<summary>Walkthrough</summary>

1. Store the **vote**, as [the reference](../ctx.md#disk) explains, and then call \`ctx.persist(state, now)\`.
2. Count:

   \`\`\`ts
   const count = votes.length;
   \`\`\`

</details>
`;

const book = fixtureWorkbook([{ id: TASK, testNames: ['a'], suite: '', submission: '', exports: ['vote', 'count'] }]);
const { grade } = gradeIn(book);
const steps = [
  { title: 'Vote', functions: ['vote'] },
  { title: 'Count', functions: ['count'] },
];
const manifest = JSON.parse(readFileSync(join(book.root, `tasks/${TASK}/task.json`), 'utf8')) as { tests: object[] };
const tests = manifest.tests.map((one) => ({ ...one, step: 2 }));
book.write(`tasks/${TASK}/task.json`, JSON.stringify({ ...manifest, steps, tests }));
book.write(`tasks/${TASK}/mistakes/ours.ts`, `export const checklist = [{ title: 'a vote counts twice' }];`);

const base = { suite: 'unit', source: 'Raft §5', points: 1, runs: 1, events: 1 };
const passing: TestResult = { ...base, name: 'votes', step: 1, verdict: 'pass' };
const failing: TestResult = {
  ...base,
  name: 'a',
  step: 2,
  verdict: 'fail',
  failure: fakeFailure({ summary: 'It is wrong.' }),
};
const unwritten: TestResult = {
  ...failing,
  failure: fakeFailure({ summary: '', finding: 'NOT-WRITTEN', unwritten: 'count' }),
};

async function saveResult(overrides: Partial<TaskResult>): Promise<void> {
  const result = { task: TASK, title: 'One', file: 'part.ts', steps, tests: [], points: 0, maxPoints: 2, ...overrides };
  expect(await saveLastRun(book.root, { tasks: [result] })).toBeNull();
}

async function hint(...args: string[]): Promise<string> {
  const { code, out, err } = await grade('hint', '1', ...args);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return out;
}

beforeEach(() => {
  book.write(`tasks/${TASK}/README.md`, LESSON);
  book.write('.grade/hints.json', '{"version":1,"tasks":{}}');
});

test('the last hint is the whole walkthrough, and the next request repeats it', async () => {
  await saveResult({ tests: [passing, failing] });
  expect(await hint()).toMatch(/1 of 2, things to check[^]*- A vote counts twice\.\n\n {2}The next hint/);
  const last = await hint();
  expect(last).toMatch(/2 of 2[^]*step 2[^]*Store the vote[^]*votes\.length[^]*tasks\/ctx\.md#disk/);
  expect(last).not.toMatch(/Vote once|arrive twice|npx grade hint/);
  const walkthrough = await hint();
  expect(walkthrough).toMatchInlineSnapshot(`
    "task-01 One: the walkthrough of step 2

      1. Store the vote, as the reference explains, and then call
         \`ctx.persist(state, now)\`.
      2. Count:
           const count = votes.length;

      See tasks/ctx.md#disk

      Fix it, then grade again: npx grade task-01
    "
  `);
  expect(await hint()).toBe(walkthrough);
});

test('the walkthrough is that of the step that wrote the proven function', async () => {
  const failure = { summary: 'It is wrong.', place: { kind: 'function', proof: 'trial', function: 'vote' } } as const;
  await saveResult({ tests: [passing, { ...failing, failure: fakeFailure(failure) }] });
  expect(await hint('--all')).toMatch(/step 1\n\n {2}Vote once\./);
});

test('an unwritten step points to its text first', async () => {
  await saveResult({ tests: [passing, unwritten] });
  expect(await hint()).toMatchInlineSnapshot(`
    "task-01 One: step 2 is not written yet

      Read “Step 2: Count” in the lesson:
      tasks/task-01-one/README.md

      Ask again to see the walkthrough of step 2:
      npx grade hint task-01
    "
  `);
  const walkthrough = await hint();
  expect(walkthrough).toContain('Store the vote');
  expect(walkthrough.trim().split('\n').at(-1)).toMatchInlineSnapshot(
    `"  Write it, then grade again: npx grade task-01"`,
  );
  await saveResult({ tests: [passing, unwritten], typeErrors: [{ line: 4, message: 'No such field.' }] });
  expect(await hint()).toMatch(/No such field[^]*npx grade hint task-01/);
});

test('the walkthrough is that of the first open step, unless a stored result names a later failure', async () => {
  const stub = {
    ...unwritten,
    name: 'votes',
    step: 1,
    failure: fakeFailure({ summary: '', finding: 'NOT-WRITTEN', unwritten: 'vote' }),
  } as const;
  await saveResult({ tests: [stub, failing] });
  expect(await hint('--all')).toMatch(/step 1\n\n {2}Vote once\./);
  await saveResult({ tests: [stub, failing], counterexample: failing.name });
  expect(await hint('--all')).toMatch(/step 2\n\n {2}1\. Store the vote/);
});

test.each([
  ['a failure', failing],
  ['an unwritten step', unwritten],
])('--all ends with the walkthrough for %s, and keeps the level', async (_, second) => {
  await saveResult({ tests: [passing, second] });
  expect(await hint('--all')).toMatch(/(1\. Things to check|“Step 2: Count”)[^]*step 2\n\n {2}1\. Store the vote/);
  expect(await hint()).not.toContain('Store the vote');
});

test.each([
  ['the lesson has none for the step', LESSON.slice(0, LESSON.lastIndexOf('<details>')), steps],
  ['the steps have changed since the grading', LESSON, steps.map((step) => ({ ...step, title: 'Old' }))],
])('mentions no walkthrough if %s', async (_, lesson, gradedSteps) => {
  book.write(`tasks/${TASK}/README.md`, lesson);
  await saveResult({ steps: gradedSteps, tests: [passing, failing] });
  const hints = [await hint('--all'), await hint(), await hint()];
  const [, last, repeated] = hints.map((text) => text.split('\n\n'));
  expect(repeated?.[0]).not.toMatch(/\d of \d/);
  expect(repeated?.[1]).toBe(last?.[1] ?? expect.fail());
  await saveResult({ steps: gradedSteps, tests: [passing, unwritten] });
  const advice = await hint();
  expect(advice).toContain(`tasks/${TASK}/README.md`);
  expect(advice).not.toContain('npx grade hint');
  expect(hints.join('')).not.toMatch(/walkthrough/i);
});
