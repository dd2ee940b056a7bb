import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { discover } from '../../workbook/discover.ts';
import { saveLastRun } from '../../report/last-run.ts';
import { run } from '../../runner/run.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../testing/browser.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { buttonFor, readTraceHash, makeMove } from '../testing/board.ts';
import { gradeIn } from '../testing/grade-in.ts';

const task = 'task-05-election-restriction';
const capstone = 'task-10-linearizable-kv';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const id of [task, capstone, 'task-13-paxos-safety']) copyTask(book, id);
const page = join(book.root, '.grade/play.html');
const reference = readFileSync(join(book.root, 'solutions', task, 'election.ts'), 'utf8');
const write = (text: string): void => book.write(`tasks/${task}/election.ts`, text);
/** A faulty solution that ignores its earlier vote. */
const forgetful = reference.replace(/const canVote = .*;/, 'const canVote = true;');

/** Clicks a choice. A leading dot, as in `.S1 drop`, first presses the `.` key, which shows the fault choices. */
function choose(tab: Page, choice: string): Promise<void> {
  return makeMove(tab, async () => {
    if (choice.startsWith('.')) await tab.keyboard.press('.');
    await buttonFor(tab, choice.replace('.', '')).click();
  });
}

const matching = (pattern: RegExp): unknown => expect.stringMatching(pattern);

describe.runIf(hasBrowser())('the play page', () => {
  test("runs the learner's code, shows the violated rule and replays with the same trace in the terminal", async () => {
    write(forgetful);
    expect(await grade('play', '5')).toMatchObject({ code: 0, err: '' });
    const { page: tab, problems } = await openPage(page, { viewport: { width: 1280, height: 800 } });
    for (const choice of [
      'S1 election',
      'S1 write',
      'S3 election',
      'S3 write',
      '.S1 drop RequestVote',
      'S2 RequestVote',
      'S2 write',
      '.S2 disconnect from S1',
      'S2 RequestVote',
    ])
      await choose(tab, choice);
    const before = await readTraceHash(tab);
    await tab.keyboard.press('=');
    const comparison = tab.locator('.told', { hasText: 'The reference' });
    expect(await comparison.textContent()).toMatch(
      /^onRequestVote, at S2: votedFor becomes S3\.The reference: votedFor stays S1\./,
    );
    await choose(tab, 'S2 write');
    expect(await tab.locator('.ending').textContent()).toMatch(/S2 .*vote.*One vote/is);
    await tab.locator('.ending', { hasText: 'Where it goes wrong: onRequestVote, at S2' }).waitFor();
    const hash = await readTraceHash(tab);

    const [saved] = await Promise.all([tab.waitForEvent('download'), tab.keyboard.press('Control+s')]);
    const file = join(book.root, 'run.json');
    await saved.saveAs(file);
    const replay = await grade('replay', '5', '--schedule', 'run.json', '--all');
    expect(replay.err).toBe('');
    expect(replay.code).toBe(1);
    expect(replay.out.replaceAll(/\s+/g, ' ')).toContain(`sha-256 ${hash}`);
    expect(replay.out).toContain('Where it goes wrong: onRequestVote');
    expect(replay.out).toMatch(/S3 ──RequestVote──✕ S1 .*\(lost\).*links cut: S1↔S2/s);

    // Undo one step and take another branch. A reload restores the run from the URL.
    await tab.keyboard.press('Backspace');
    await tab.waitForSelector(`.board[data-hash="${before}"]`);
    for (const choice of ['S1 reconnect', 'S1 from S2']) await choose(tab, choice);
    await tab.keyboard.press('=');
    await tab.locator('.told', { hasText: 'would do the same' }).waitFor();
    expect(await tab.locator('.choices h3').first().textContent()).toBe('S1 leads term 1');
    const branchHash = await readTraceHash(tab);
    await tab.reload();
    expect(await readTraceHash(tab)).toBe(branchHash);

    // `+` plays random steps and `-` undoes all of them. Repeat until a rule is violated.
    const press = (key: string): Promise<void> => makeMove(tab, () => tab.keyboard.press(key));
    await press('Home');
    const start = await readTraceHash(tab);
    for (await press('+'); (await tab.locator('.ending').count()) === 0; await press('+')) {
      await press('-');
      expect(await readTraceHash(tab)).toBe(start);
    }
    expect(await tab.locator('.ending').textContent()).toContain('One vote');
    expect(problems).toEqual([]);
  });

  test('updates the URL by the time a step is shown', async () => {
    write(reference);
    await grade('play', '5');
    const { page: tab } = await openPage(page);
    await readTraceHash(tab);
    await tab.evaluate(
      'new MutationObserver(() => (window.addressThen = location.hash)).observe(document.querySelector(".board"), { attributeFilter: ["data-hash"] })',
    );
    await choose(tab, 'S1 election');
    expect(await tab.evaluate('addressThen')).toMatch(/^#.+/);
  });

  test('shows what the code prints, formatted as in the terminal', async () => {
    const prints =
      'console.count("campaigns"); console.log(new Map([[ctx.id, undefined]])); process.stdout.write("x");';
    write(reference.replace('state.votesGranted = [ctx.id];', `$& ${prints}`));
    await grade('play', '5');
    const { page: tab, problems } = await openPage(page);
    await choose(tab, 'S1 election');
    expect(await tab.locator('.told').textContent()).toMatch(
      /S1 prints: campaigns: 1.*S1 prints: Map\(1\) \{ 'S1' => undefined \}.*S1 prints: x/s,
    );
    expect(problems).toEqual([]);
  });

  test("stays usable when the learner's code hangs", async () => {
    write(
      reference.replace(
        /const canVote = .*;/,
        'const spin = (n: number): number => n && spin(n - 1) + spin(n - 1);\nspin(99);\n$&',
      ),
    );
    await grade('play', '5');
    const { page: tab, problems } = await openPage(page);
    for (const choice of ['S1 election', 'S1 write']) await choose(tab, choice);
    const before = await readTraceHash(tab);
    await tab.locator('.deliver').first().click();
    await tab.waitForSelector('.told .wrong');
    expect(await tab.locator('.told').textContent()).toMatch(/^S2’s code hangs in this step: RequestVote.* from S1\./);
    await tab.keyboard.press('ArrowLeft');
    await tab.locator('.told', { hasText: 'S1 begins to write' }).waitFor();
    expect(await readTraceHash(tab)).toBe(before);
    await choose(tab, 'S2 crash');
    expect(problems).toEqual([]);
  });

  test('--failure opens the last failing run before its final step, and saves it with its servers', async () => {
    write(forgetful);
    const { root, toolkit } = book;
    const [found] = (await discover(root)).tasks.filter(({ id }) => id === task);
    if (!found) throw new Error('The task is missing.');
    const gradeAndSave = async () =>
      saveLastRun(
        root,
        await run({
          root,
          tasks: [found],
          toolkit,
          options: { seeds: 5, firstSeed: 1 },
          wanted: (name) => name.includes('all logs are equal'),
        }),
      );
    await gradeAndSave();
    expect(await grade('play', '5', '--failure')).toMatchObject({ code: 0, err: '' });
    const { page: tab, problems } = await openPage(page);
    await readTraceHash(tab);
    expect(await tab.locator('.told').textContent()).toContain('failed in your last grading');
    expect(await tab.locator('.ending').count()).toBe(0);
    await tab.keyboard.press('ArrowRight');
    await tab.waitForSelector('.ending');
    expect(await tab.locator('.ending').textContent()).toContain('One vote');
    // The scenario has more servers than the default, so the saved run must record them.
    const hash = await readTraceHash(tab);
    const [saved] = await Promise.all([tab.waitForEvent('download'), tab.keyboard.press('Control+s')]);
    await saved.saveAs(join(root, 'run.json'));
    const replay = await grade('replay', '5', '--schedule', 'run.json', '--all');
    expect(replay.out.replaceAll(/\s+/g, ' ')).toContain(`sha-256 ${hash}`);
    expect(problems).toEqual([]);

    // The HTML report links to the same run.
    expect(await grade('report', '5')).toMatchObject({ code: 0 });
    await tab.goto(pathToFileURL(join(root, '.grade/report.html')).href);
    await tab.locator('details[open] a', { hasText: 'Play this run' }).click();
    await readTraceHash(tab);
    expect(await tab.locator('.told').textContent()).toMatch(
      /^Broken at event \d+: S3 votes for itself.*failed in your last grading/,
    );
    await tab.keyboard.press('ArrowRight');
    await tab.waitForSelector('.ending');
    expect(await readTraceHash(tab)).toBe(hash);

    write(reference);
    expect(await grade('play', '5', '--failure')).toEqual({ code: 1, err: '', out: matching(/passes now/) });
    await gradeAndSave();
    expect(await grade('play', '5', '--failure')).toEqual({
      code: 1,
      err: '',
      out: matching(/^No run failed when task-05 was last graded/),
    });
  });

  test("uses the learner's earlier tasks in a capstone", async () => {
    write(forgetful);
    cpSync(
      join(book.root, 'solutions', capstone, 'linearizable-kv.ts'),
      join(book.root, 'tasks', capstone, 'linearizable-kv.ts'),
    );
    await grade('play', '10');
    const { page: tab, problems } = await openPage(page);
    for (const choice of [
      'S1 election',
      'S1 write',
      'S3 election',
      'S3 write',
      'S2 RequestVote',
      'S2 write',
      'S2 RequestVote',
      'S2 write',
    ])
      await choose(tab, choice);
    expect(await tab.locator('.ending').textContent()).toContain('One vote');
    expect(problems).toEqual([]);
  });

  test.each(['light', 'dark'] as const)('is accessible on a phone in the %s colour scheme', async (colorScheme) => {
    const { page: tab } = await openPage(page, { colorScheme, viewport: { width: 390, height: 844 } });
    await makeMove(tab, () => tab.keyboard.press('1'));
    expect(await accessibilityProblems(tab)).toEqual([]);
    await tab.keyboard.press('.');
    await tab.locator('#next', { hasText: 'Choose a fault' }).waitFor();
    expect(await accessibilityProblems(tab)).toEqual([]);
    // The page fits the screen without scrolling, and every button is a large enough touch target.
    expect(await tab.evaluate('[document.documentElement.scrollWidth, document.documentElement.scrollHeight]')).toEqual(
      [390, 844],
    );
    expect(
      await tab.evaluate(
        'Math.min(...[...document.querySelectorAll("button")].flatMap((button) => (button.checkVisibility() ? [button.offsetHeight] : [])))',
      ),
    ).toBeGreaterThanOrEqual(44);
  });
});

test('--servers sets the cluster size', async () => {
  write(reference);
  expect(await grade('play', '5', '--servers', '5')).toMatchObject({ code: 0, err: '' });
  expect(readFileSync(page, 'utf8')).toContain('nodes:["S1","S2","S3","S4","S5"]');
  expect(await grade('play', '5', '--servers', '10')).toEqual({
    code: 2,
    out: '',
    err: matching(/^--servers needs a whole number from 1 to 9/),
  });
});

test('rejects an unplayable task and code that does not load', async () => {
  expect(await grade('play', '13')).toEqual({
    code: 2,
    out: '',
    err: matching(/^task-13 can't be played, because .* Playable tasks: 1, .* 20\b.*\.\n$/s),
  });
  write('export const isUpToDate = ;');
  expect(await grade('play', '5')).toEqual({ code: 4, err: '', out: matching(/does not compile/) });
  write(`import { hash } from 'node:crypto';\n${reference}\nvoid hash;`);
  expect(await grade('play', '5')).toEqual({ code: 4, err: '', out: matching(/node:crypto/) });
});

/** A saved run in the released file format, which must stay readable. */
const savedRun = {
  task,
  schedule: [
    { id: 1, at: 0, choice: { do: 'start', node: 'S1' } },
    { id: 2, at: 0, choice: { do: 'start', node: 'S2' } },
    { id: 3, at: 0, choice: { do: 'start', node: 'S3' } },
    { id: 4, at: 169, choice: { do: 'fire', node: 'S1', timer: 'election' } },
    { id: 5, at: 170, choice: { do: 'written', node: 'S1' } },
    { id: 6, at: 171, choice: { do: 'deliver', cause: 5, to: 'S2', nth: 0 } },
    { id: 7, at: 172, choice: { do: 'written', node: 'S2' } },
    { id: 8, at: 173, choice: { do: 'deliver', cause: 7, to: 'S1', nth: 0 } },
    { id: 9, at: 174, choice: { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x1', value: 'x1' } } } },
    { id: 10, at: 175, choice: { do: 'crash', node: 'S2' } },
    { id: 11, at: 176, choice: { do: 'restart', node: 'S2' } },
  ],
};

test('replays a saved run, with and without added faults', async () => {
  write(reference);
  const replay = async (run: object): Promise<string> => {
    writeFileSync(join(book.root, 'run.json'), JSON.stringify(run));
    const { out, ...rest } = await grade('replay', '5', '--schedule', 'run.json');
    expect(rest).toEqual({ code: 0, err: '' });
    return out;
  };
  expect(await replay(savedRun)).toMatch(/6 events.*S1 leads term 1.*S2 restarts from its disk: term 1, vote S1/s);
  const faults = [
    { do: 'cut', node: 'S3' },
    { do: 'heal', node: 'S1' },
    { do: 'lose', cause: 5, to: 'S3', nth: 0 },
    { do: 'crash', node: 'S3', afterEffects: 1 },
    { do: 'disarm', node: 'S3' },
    { do: 'crash', node: 'S3', afterEffects: 1 },
    { do: 'fire', node: 'S3', timer: 'election' },
    { do: 'written', node: 'S3' },
  ].map((choice, i) => ({ id: 12 + i, at: 400 + i, choice }));
  expect(await replay({ ...savedRun, schedule: [...savedRun.schedule, ...faults] })).toMatch(
    /only these links are up: S1↔S2.*\(lost\).*S3 crashes, losing 2 pending effects/s,
  );
});

test('rejects an invalid or missing run file', async () => {
  write(reference);
  const start = { id: 1, at: 0, choice: { do: 'start', node: 'S1' } };
  const refusals = [
    ['{', /^run.json is not a saved run/],
    [{ task: 'task-03-commitment', schedule: [] }, /^run.json is a run of task-03, not task-05/],
    [{ task, schedule: [start, { ...start, id: 2, choice: { do: 'start', node: 'S9' } }] }, /^Step 2 in run.json/],
    [{ task, schedule: [start, start] }, /^Step 2 in run.json/],
    [{ task, stage: { servers: 1000 }, schedule: [start] }, /^run.json is not a saved run/],
    [{ task, schedule: [{ ...start, choice: { do: 'toString' } }] }, /^Step 1 in run.json/],
  ] as const;
  for (const [savedRun, pattern] of refusals) {
    writeFileSync(join(book.root, 'run.json'), typeof savedRun === 'string' ? savedRun : JSON.stringify(savedRun));
    expect(await grade('replay', '5', '--schedule', 'run.json')).toMatchObject({
      code: 2,
      out: '',
      err: matching(pattern),
    });
  }
  expect(await grade('replay', '5', '--schedule', 'none.json')).toEqual({
    code: 2,
    out: '',
    err: matching(/^none.json can't be read \(ENOENT\)/),
  });
});

test.each(['--byzantine', '--liar'])('%s is rejected for a protocol that tolerates only crashes', async (flag) => {
  const { code, err } = await grade('play', '5', flag, 'S1');
  expect(code).toBe(2);
  expect(err).toContain('task-05 has no Byzantine servers');
});
