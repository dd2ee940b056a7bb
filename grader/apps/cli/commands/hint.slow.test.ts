import { readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { WORKBOOK_VERSION } from '../../../grading/results/other-version.ts';
import { saveLastRun } from '../../../learning/progress/last-run.ts';
import type { Diagnosis, TaskResult, TestResult } from '../../../grading/results/model.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import { fixtureWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const book = fixtureWorkbook([
  {
    id: 'task-01-good',
    testNames: ['a'],
    suite: `test('a', async () => { await submission(); });`,
    submission: 'export const part = 1;',
  },
  {
    id: 'task-02-bad',
    testNames: ['b'],
    suite: `test('b', async () => { (await submission()).part(); });`,
    submission: 'export const part = () => { throw 1; };',
  },
  { id: 'task-03-broken', testNames: ['c'], suite: '', submission: 'export const part = (=>' },
]);
const { grade, start, finish } = gradeIn(book);

function writeMistakeFile(id: string): void {
  const fields = {
    id,
    title: `${id} was made`,
    symptom: 'It breaks.',
    why: 'It is easy to do.',
    fix: 'Undo it.',
    source: 'Raft §5.4.2',
  };
  const hints = [`What about ${id}?`, `The rule of ${id}.`, `Fix ${id}.`];
  const text = JSON.stringify({ ...fields, hints }).slice(0, -1);
  book.write(
    `tasks/task-02-bad/mistakes/${id.toLowerCase()}.ts`,
    `export const mistake = ${text}, "signals": [{ kind: 'test', weight: 3, says: 'seen', seen: () => true }] };`,
  );
}
writeMistakeFile('X-ONE');
writeMistakeFile('X-TWO');

const diagnosis = (mistake: string): Diagnosis => ({
  mistake,
  title: `${mistake} was made`,
  signals: [
    { kind: 'test', says: 'row 3 is wrong' },
    { kind: 'code', says: 'it is written so', line: 7 },
  ],
});

/** Stores a last run of task 2 that is diagnosed with the given mistakes. */
async function saveFailingRun(
  { cause, unconfirmedMistakes, ...overrides }: Partial<TestResult> & Pick<TaskResult, 'cause' | 'unconfirmedMistakes'>,
  ...mistakes: readonly string[]
): Promise<void> {
  const one: TestResult = {
    name: 'b',
    suite: 'unit',
    source: 'Raft §5',
    points: 1,
    verdict: 'fail',
    runs: 1,
    events: 1,
    ...overrides,
  };
  const result: TaskResult = {
    ...(unconfirmedMistakes && { unconfirmedMistakes }),
    task: 'task-02-bad',
    title: 'A fixture',
    file: 'tasks/task-02-bad/part.ts',
    tests: [one],
    diagnoses: mistakes.map(diagnosis),
    ...(cause && { cause }),
    points: 0,
    maxPoints: 1,
  };
  expect(await saveLastRun(book.root, { tasks: [result] })).toBeNull();
}

const hint = async (...args: string[]): Promise<string> => {
  const { code, out, err } = await grade('hint', ...args);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return out;
};

test('gives no hint before grading or after a pass', async () => {
  expect(await grade('hint')).toMatchObject({ code: 2, err: expect.stringContaining('Name one task') as unknown });
  expect(await hint('1')).toMatchInlineSnapshot(`
    "task-01 has not been graded yet. Grade it first: npx grade task-01
    "
  `);
  await grade('1');
  expect(await hint('1')).toMatchInlineSnapshot(`
    "task-01 passed when it was graded last: there is nothing to hint at.
    npx grade shows what comes next.
    "
  `);
  expect(await hint()).toBe(await hint('1'));
});

test('shows the load error instead of a hint', async () => {
  await grade('3');
  expect(await hint('3')).toMatch(/^.*task-03.*\n.*part\.ts:1:22 does not compile/);
});

test('gives the hints for the most likely mistake, then repeats the last with the fix', async () => {
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-ONE', 'X-TWO');
  expect(await hint()).toMatchInlineSnapshot(`
    "task-02 A fixture: hint 1 of 2, the rule

      The rule of X-ONE.

      The next hint: npx grade hint task-02
    "
  `);
  expect(await hint('2')).toMatch(/2 of 2.*fix\n\n {2}Fix X-ONE\./);
  const last = await hint('2');
  expect(last).toMatchInlineSnapshot(`
    "task-02 A fixture: the last hint again

      Fix X-ONE.

      If it isn't that, it may be that X-TWO was made. Fix X-TWO.

      That was the last hint. Fix it, then grade again: npx grade task-02
    "
  `);
  expect(await hint('2')).toBe(last);
});

test('keeps a hint level for each mistake', async () => {
  book.write('.grade/hints.json', '{"version":1,"tasks":{}}');
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-TWO');
  expect(await hint('2')).toContain('The rule of X-TWO.');
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong in another way' }) }, 'X-TWO', 'X-ONE');
  expect(await hint('2')).toContain('Fix X-TWO.');
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-ONE');
  expect(await hint('2')).toContain('The rule of X-ONE.');
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-TWO');
  expect(await hint('2')).toContain('Fix X-TWO.');
});

test('--all shows every hint without advancing the hint level', async () => {
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-ONE');
  expect(await hint('2', '--all')).toMatchInlineSnapshot(`
    "task-02 A fixture: all hints

      1. The rule

      The rule of X-ONE.

      2. The fix

      Fix X-ONE.

      What points to this mistake (X-ONE): row 3 is wrong; it is written so (line
      7).

      A typical symptom: It breaks.

      A common reason: It is easy to do.

      Source: Raft §5.4.2
    "
  `);
  expect(await hint('2')).toContain('hint 2 of 2');
});

test('lists the unconfirmed mistakes as things to check, and nothing if there are none', async () => {
  const rule = { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' };
  await saveFailingRun({
    unconfirmedMistakes: ['X-ONE', 'X-TWO'].map(diagnosis),
    failure: fakeFailure({
      summary: 'S3 lacks \u001b[2Jentry 2.',
      got: 'entry 1',
      expected: 'entries 1 and 2',
      rule,
      seed: 9,
    }),
  });
  expect(await hint('2', '--all')).toMatchInlineSnapshot(`
    "task-02 A fixture: all hints

      1. Things to check

      These common mistakes can cause such a failure. The grader can't tell whether
      your code has one, so check:

      - X-ONE was made.
      - X-TWO was made.
    "
  `);
  await saveFailingRun({ verdict: 'timeout', failure: fakeFailure({ summary: 'Nothing came back.' }) });
  expect(await hint('2', '--all')).not.toContain('X-ONE');
});

test('gives no hint for unwritten code or an interrupted run', async () => {
  await saveFailingRun({
    verdict: 'learner-error',
    failure: fakeFailure({ summary: 'not yet', finding: 'NOT-WRITTEN' }),
  });
  expect(await hint('2')).toMatchInlineSnapshot(`
    "task-02 is not written yet, or only in part, so there is no mistake to hint at.
    What to write: tasks/task-02-bad/README.md
    "
  `);
  const { result } = JSON.parse(readFileSync(join(book.root, '.grade/last/task-02-bad.json'), 'utf8')) as {
    result: TaskResult;
  };
  const interrupted = {
    ...result,
    tests: [...result.tests, ...result.tests].map((one, i) => ({
      ...one,
      verdict: i === 0 ? 'pass' : 'not-run',
      failure: undefined,
    })),
  };
  const saved = { version: 1, workbookVersion: WORKBOOK_VERSION, result: interrupted };
  writeFileSync(join(book.root, '.grade/last/task-02-bad.json'), JSON.stringify(saved));
  expect(await hint('2')).toMatchInlineSnapshot(`
    "The last grading of task-02 ended before anything had failed. Grade it again:
    npx grade task-02
    "
  `);
});

test('says what a correct solution does in the faulty call', async () => {
  const cause = {
    function: 'part',
    eventNumber: 3,
    contrasts: [{ about: 'state', fields: ['term'], did: 'term becomes 2', should: 'term stays 1' }],
  } as const;
  const call = { kind: 'call', proof: 'trial', function: 'part', node: 'S2', number: 3 } as const;
  await saveFailingRun({
    cause,
    unconfirmedMistakes: [diagnosis('X-ONE')],
    failure: fakeFailure({
      summary: 'It has voted already.',
      place: call,
      rule: { id: 'VOTE', name: 'One vote a term', source: 'Raft §5.2' },
      cause,
    }),
  });
  const comparison = /In event #3, with a correct part, term stays 1\. With yours, term becomes 2\./;
  const [first, last] = [await hint('2'), await hint('2')];
  expect(first).toMatch(comparison);
  expect(last).toMatch(/2 of 2, things to check[^]*That was the last hint/);
  expect(first + last).not.toMatch(/voted already|One vote a term/);
  await saveFailingRun({ cause, failure: fakeFailure({ summary: 'wrong', cause, place: call }) }, 'X-TWO');
  expect(await hint('2', '--all')).toMatch(new RegExp(`1\\. The rule\\s+${comparison.source}\\s+The rule of X-TWO`));
});

test('handles a removed mistake, corrupt state files and a file edited since grading', async () => {
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-GONE');
  expect(await hint('2')).toContain('X-GONE, no longer exists');
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-ONE');
  book.write('.grade/hints.json', '}{');
  expect(await hint('2')).toContain('hint 1 of 2');
  book.write('.grade/last/task-02-bad.json', '}{');
  expect(await hint('2')).toContain('is damaged');
  await saveFailingRun({ failure: fakeFailure({ summary: 'wrong' }) }, 'X-ONE');
  utimesSync(join(book.root, 'tasks/task-02-bad/part.ts'), 4e9, 4e9);
  expect((await grade('hint', '2')).err).toContain('saved after its last grading');
});

test.each([
  [['hint', 'all'], 'Name one task'],
  [['hint', '1', '2'], 'Unexpected argument `2`'],
  [['hint', 'goof'], 'Did you mean `good`?'],
  [['hint', '1', '--al'], 'Did you mean `--all`?'],
] as const)('%j is a usage error', async (args, message) => {
  const { code, out, err } = await grade(...args);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(message);
});

test("accepts a task's folder as the argument", async () => {
  const { out } = await finish(start(['hint', '.'], join(book.root, 'tasks/task-01-good')));
  expect(out).toBe(await hint('1'));
});
