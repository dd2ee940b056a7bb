import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { saveQuizOutcome } from '../../../learning/progress/practice-store.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../../testing/browser.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { makeMove, readTraceHash } from '../../../testing/cli/cluster-page.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const task = 'task-05-election-restriction';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, task);
const pageOf = (puzzle: string): string => join(book.root, `.grade/play/puzzle-${puzzle}.html`);

/** Takes a step by keyboard: a server's number selects it, and Tab leads to the button. `step` looks like `S2: Crash`. */
function press(tab: Page, step: string): Promise<void> {
  const [, server = '', label = ''] = /^S(\d): (.*)$/.exec(step) ?? [];
  return makeMove(tab, async () => {
    await tab.keyboard.press(server);
    await tab.locator('.inspector[aria-busy="false"]:focus').waitFor();
    for (let count = 0; (await tab.locator('button:focus', { hasText: label }).count()) === 0; count++) {
      expect(count).toBeLessThan(20);
      await tab.keyboard.press('Tab');
    }
    await tab.keyboard.press('Enter');
  });
}

const solutionSteps = [
  'S1: election',
  'S1: disk write',
  'S2: RequestVote',
  'S2: disk write',
  'S1: from S2',
  'S2: Crash',
  'S2: Restart',
  'S3: election',
  'S3: disk write',
  'S2: from S3',
  'S3: from S2',
];

describe.runIf(hasBrowser())('a puzzle on the play page', () => {
  test('can be solved by keyboard, and replaying the run records it as solved', async () => {
    expect(await grade('play', '--puzzle', 'two-leaders')).toMatchObject({
      code: 0,
      err: '',
      out: expect.stringContaining('par 11') as unknown,
    });
    const { page: tab, problems } = await openPage(pageOf('two-leaders'), { viewport: { width: 390, height: 844 } });
    for (const choice of solutionSteps.slice(0, 2)) await press(tab, choice);
    // Another page must not replace this tab's.
    await tab.waitForURL(({ hash }) => hash !== '');
    await grade('play', '5');
    await tab.reload();
    await readTraceHash(tab);
    for (const hint of [
      /Election Safety \(Raft §5\.2/,
      /votes for another candidate in the same term.* S2 crashes/,
      /First steps: S1: Fire the election timer; S1: Finish the disk write/,
    ]) {
      await tab.keyboard.press('?');
      await tab.locator('.puzzle li', { hasText: hint }).waitFor();
    }
    expect(await tab.locator('.puzzle').textContent()).toContain('Par 11 (shortest known solution) · 2 steps taken');
    for (const choice of solutionSteps.slice(2)) await press(tab, choice);
    const solved = tab.locator('.puzzle-solved', { hasText: 'Solved' });
    expect(await solved.textContent()).toContain('par 11, you took 11');
    expect(await accessibilityProblems(tab)).toEqual([]);
    const line = (await solved.locator('code').textContent()) ?? '';
    expect(problems).toEqual([]);

    const replay = await grade(...line.split(' ').slice(2));
    expect(replay).toMatchObject({ code: 0, err: expect.stringMatching(/^Solved: par 11, you took 11\./) as unknown });
    expect(replay.out).toMatch(/: onRequestVote.* S\d\n/);
    expect(replay.out).toContain('The buggy code:');
    const compared = await grade(...line.split(' ').slice(2), '--against', 'reference', '--html');
    expect(`${replay.out}${compared.out}`).not.toMatch(/your code/i);
    const { page: diagrams } = await openPage(join(book.root, '.grade/replay.html'));
    await diagrams.locator('.cluster-place').waitFor();
    expect(await diagrams.locator('main').textContent()).not.toMatch(/your code/i);
    expect(replay.out).toContain('The fix: Persist the vote');
    expect(replay.out).not.toMatch(/\(line \d|before\.vote/);
    expect((await grade('play', '5', '--list')).out).toMatch(/1 solved.*two-leaders {2}par 11, solved in 11/s);
  });
});

test.runIf(hasBrowser())('following the hints solves a puzzle, even when two messages look alike', async () => {
  copyTask(book, 'task-06-live-commitment');
  expect(await grade('play', '--puzzle', 'wrong-client')).toMatchObject({ code: 0, err: '' });
  const { page: tab } = await openPage(pageOf('wrong-client'));
  const hints = tab.locator('.puzzle li');
  await readTraceHash(tab);
  while (await tab.getByRole('button', { name: 'Hint' }).isEnabled()) {
    const hintCount = await hints.count();
    await tab.keyboard.press('?');
    await hints.nth(hintCount).waitFor();
  }
  const steps = (await hints.allTextContents())
    .slice(2)
    .flatMap((hint) => hint.replace(/^[^:]*: |\.$/g, '').split('; '));
  for (const step of steps) await press(tab, step);
  expect(await tab.locator('.puzzle-solved', { hasText: 'Solved' }).textContent()).toContain(
    `par ${steps.length}, you took ${steps.length}`,
  );
});

/** Writes the first `steps` steps of the stored solution to run.json and returns the arguments that replay it. */
function savePartialRun(steps: number, puzzle = 'two-leaders'): readonly string[] {
  const solutions = JSON.parse(readFileSync(join(book.root, 'solutions', task, 'puzzles.json'), 'utf8')) as Record<
    string,
    { schedule: readonly unknown[] }
  >;
  writeFileSync(
    join(book.root, 'run.json'),
    JSON.stringify({ task, puzzle, schedule: solutions['two-leaders']?.schedule.slice(0, steps) }),
  );
  return ['replay', '5', '--schedule', 'run.json'];
}

test('does not accept a run that violates no rule or belongs to another puzzle', async () => {
  expect(await grade(...savePartialRun(8))).toMatchObject({
    code: 1,
    err: expect.stringMatching(/^The puzzle isn't solved/) as unknown,
  });
  expect(await grade(...savePartialRun(8, 'longer-log'))).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringMatching(/^This run doesn't start with the puzzle's opening steps/) as unknown,
  });
  expect(await grade(...savePartialRun(8, ''))).toMatchObject({ code: 2, out: '' });
});

test('offers the easiest puzzle before any task is solved, unless another is suggested', async () => {
  expect((await grade('play', '--puzzle')).out).toContain('`last-term-only`');
  await saveQuizOutcome(book.root, { lesson: task, card: 'any', puzzle: 'longer-log', isCorrect: false }, new Date(0));
  expect((await grade('play', '--list')).out).toContain('\n\ntask-05 longer-log  par 17, hard  suggested\n');
  expect(await grade('play', '5', '--puzzle')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^The puzzle `longer-log`, par \d+,/) as unknown,
  });
  expect(await grade('play', '--puzzle', 'two-leader')).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining('Did you mean `two-leaders`?') as unknown,
  });
  expect((await grade('--complete-line', 'grade', 'play', '--puzzle', 'two')).out.trim()).toBe('two-leaders');
});

test('prints the code of the fix once the task is solved', async () => {
  const points = readMaxPoints();
  book.write('.grade/progress.json', JSON.stringify({ version: 1, tasks: { [task]: { best: points, last: points } } }));
  expect((await grade(...savePartialRun(Infinity))).out).toMatch(/^ {2}\+ .*state\.votedFor !== before\.vote/m);
});

function readMaxPoints(): number {
  const { tests } = JSON.parse(readFileSync(join(book.root, 'tasks', task, 'task.json'), 'utf8')) as {
    tests: readonly { points: number }[];
  };
  return tests.reduce((sum, { points }) => sum + points, 0);
}

test('a stale mutant is reported to its author, and costs a learner only its puzzle', async () => {
  const file = `solutions/${task}/ours.mutants.ts`;
  const stale = { mistake: 'L5-OURS', puzzle: { name: 'ours' }, edits: [{ find: 'not there', replace: '' }] };
  book.write(file, `export const mutants = [${JSON.stringify(stale)}];`);
  onTestFinished(() => rmSync(join(book.root, file)));
  expect(await grade('play', '--list')).toMatchObject({
    code: 0,
    out: expect.stringContaining('two-leaders') as unknown,
  });
  expect((await grade('--complete-line', 'grade', 'play', '--puzzle', 'two')).out.trim()).toBe('two-leaders');
  const { code, err } = await grade('dev', 'puzzles', '5');
  expect(code).toBe(2);
  expect(err.replaceAll(/\s+/g, ' ')).toMatch(/ours\.mutants\.ts, in its edit of .*: not there\. Adapt the mutant/);
});
