import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { discover } from '../../../grading/workbook/discover.ts';
import { WRITE_OPENING } from '../../../explain/transcript/opening.ts';
import { saveWithDiagrams } from '../actions/save-result.ts';
import { run } from '../../../grading/runner/node-runner.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../../testing/browser.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import type { PlayedRun } from '../../../learning/progress/played-run.ts';
import { fixtureFile } from '../../../testing/stored/fixtures.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { buttonFor, choose, makeMove, readTraceHash, sentenceOn } from '../../../testing/cli/cluster-page.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const task = 'task-05-election-restriction';
const capstone = 'task-10-linearizable-kv';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const id of [task, capstone, 'task-13-paxos-safety']) copyTask(book, id);
const pageNamed = (name: string): string => join(book.root, `.grade/play/${name}.html`);
const reference = readFileSync(join(book.root, 'solutions', task, 'election.ts'), 'utf8');
const write = (text: string): void => book.write(`tasks/${task}/election.ts`, text);
/** A faulty solution that ignores its earlier vote. */
const forgetful = reference.replace(/const canVote = .*;/, 'const canVote = true;');

/** With reduced motion, the cluster waits for the test's steps. */
const openPaused = (options: BrowserContextOptions = {}, name = 'task-05-cluster') =>
  openPage(pageNamed(name), { reducedMotion: 'reduce', ...options });

async function replayInTerminal(tab: Page) {
  const [saved] = await Promise.all([tab.waitForEvent('download'), tab.keyboard.press('Control+s')]);
  await saved.saveAs(join(book.root, 'run.json'));
  const replay = await grade('replay', '5', '--schedule', 'run.json', '--all');
  expect(replay.out.replaceAll(/\s+/g, ' ')).toContain(`sha-256 ${await readTraceHash(tab)}`);
  return replay;
}

const matching = (pattern: RegExp): unknown => expect.stringMatching(pattern);

describe.runIf(hasBrowser())('the play page', () => {
  test("runs the learner's code, shows the violated rule and replays with the same trace in the terminal", async () => {
    write(forgetful);
    expect(await grade('play', '5')).toMatchObject({ code: 0, err: '' });
    const { page: tab, problems } = await openPaused({ viewport: { width: 1280, height: 720 } });
    await choose(tab, 'S1 election', 'S1 disk write', 'S3 election', 'S3 disk write');
    await tab.getByRole('button', { name: /RequestVote.* from S3 to S1/ }).click();
    await makeMove(tab, () => tab.getByRole('button', { name: 'Drop' }).click());
    await choose(tab, 'S2 Deliver RequestVote(term 1) from S1', 'S2 disk write');
    await tab.locator('[data-link="S1 S2"]').dispatchEvent('click');
    await makeMove(tab, () => tab.getByRole('button', { name: 'Cut the link' }).click());
    await choose(tab, 'S2 Deliver RequestVote(term 1) from S3');
    expect(await tab.locator('.cluster-caption').textContent()).toMatch(
      /S2 receives .* votes for S3\..*Your onRequestVote/,
    );
    await tab.getByRole('button', { name: 'Show code' }).click();
    expect(await tab.locator('.path-panel', { hasText: 'What onRequestVote did on S2' }).textContent()).toMatch(
      /const canVote = true;.*votedFor "?S1"? → "?S3/,
    );
    await tab.getByRole('button', { name: 'Hide code' }).click();
    await tab.keyboard.press('=');
    expect(await tab.locator('.cluster-notice', { hasText: 'The reference:' }).textContent()).toMatch(
      /^onRequestVote, at S2: votedFor becomes S3\. The reference: votedFor stays S1\./,
    );
    await choose(tab, 'S2 disk write');
    expect(await tab.locator('.cluster-caption').textContent()).toMatch(/S2 .*vote.*at most one candidate/is);
    await tab.locator('.cluster-place', { hasText: /onRequestVote.* S2/ }).waitFor();

    const replay = await replayInTerminal(tab);
    expect(replay).toMatchObject({ code: 1, err: '' });
    expect(replay.out).toMatch(/: onRequestVote.* S2\n/);
    expect(replay.out).toMatch(/S3 ──RequestVote──✕ S1 .*\(lost\).*links cut: S1↔S2/s);

    // Go back one step and take another branch. A reload restores the run from the URL.
    await tab.keyboard.press('Backspace');
    await choose(tab, 'S1 Reconnect to S2', 'S1 from S2');
    await tab.keyboard.press('=');
    await tab.locator('.cluster-notice', { hasText: 'would do the same' }).waitFor();
    expect(await tab.locator('[data-node="S1"]').textContent()).toMatch(/^S1 term 1 leader/);
    const branchHash = await readTraceHash(tab);
    await tab.reload();
    expect(await readTraceHash(tab)).toBe(branchHash);
    expect(problems).toEqual([]);
  });

  test('runs by itself, takes faults while it runs, and replays with the same trace', async () => {
    write(reference);
    await grade('play', '5');
    const { page: tab, problems } = await openPage(pageNamed('task-05-cluster'));
    await tab.getByLabel('Speed').selectOption('4');
    await tab.locator('td .log-entry.is-committed').first().waitFor();
    await tab.getByRole('button', { name: 'Crash the leader' }).click();
    await tab.locator('.ring-node.is-down').waitFor();
    await tab.locator('.ring-node.is-leads:not(:has-text("term 1"))').waitFor();
    await tab.getByRole('button', { name: 'Pause' }).click();
    await tab.getByLabel('Position in the run').fill('0');
    expect(await tab.locator('.ring-node:is(.is-down, .is-leads)').count()).toBe(0);
    expect((await replayInTerminal(tab)).code).toBe(0);
    expect(problems).toEqual([]);
  });

  test('opens the code at its last event, beside the earlier events, in a pane that can be resized', async () => {
    write(reference);
    await grade('play', '5');
    const { page: tab, problems } = await openPaused({ viewport: { width: 1280, height: 720 } });
    await choose(tab, 'S1 election', 'S1 disk write', 'S2 Deliver RequestVote', 'S3 Crash');
    await tab.getByRole('button', { name: 'Show code' }).click();
    await tab.locator('.path-panel', { hasText: 'What onRequestVote did on S2 in event #2' }).waitFor();
    await tab.locator('.path-panel .tok-keyword').first().waitFor();
    expect(await tab.locator('.path-side li:has(.code-symbol)').innerText()).toMatch(/^#1\s[^]*election timer/);
    const width = async (): Promise<number> => (await tab.locator('.path-panel').boundingBox())?.width ?? 0;
    const before = await width();
    await tab.getByRole('separator').press('ArrowLeft');
    expect(await width()).toBeGreaterThan(before);
    await tab.keyboard.press('[');
    await tab.locator('.path-panel', { hasText: 'What startElection did on S1 in event #1' }).waitFor();
    expect(await accessibilityProblems(tab)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test('shows what the code prints as text, formatted as in the terminal', async () => {
    const prints =
      'console.count("campaigns"); console.log(new Map([[ctx.id, undefined]])); process.stdout.write("<b>x</b>");';
    write(reference.replace('state.votesGranted = [ctx.id];', `$& ${prints}`));
    await grade('play', '5');
    const { page: tab, problems } = await openPaused();
    await choose(tab, 'S1 election');
    expect(await tab.locator('.cluster-print').allTextContents()).toEqual([
      'S1 prints: campaigns: 1',
      "S1 prints: Map(1) { 'S1' => undefined }",
      'S1 prints: <b>x</b>',
    ]);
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
    const { page: tab, problems } = await openPaused();
    await choose(tab, 'S1 election', 'S1 disk write');
    const before = await readTraceHash(tab);
    await (await buttonFor(tab, 'S2 Deliver')).click();
    await tab.locator('.cluster-notice', { hasText: "S2's code hangs in the next step" }).waitFor();
    await tab.getByRole('button', { name: 'Undo this step' }).click();
    await sentenceOn(tab, `S1 ${WRITE_OPENING.text}`).waitFor();
    expect(await readTraceHash(tab)).toBe(before);
    await choose(tab, 'S2 Crash');
    expect(problems).toEqual([]);
  });

  test('opens a run that an earlier release saved', async () => {
    write(reference);
    await grade('play', '5');
    const { page: tab } = await openPaused();
    await readTraceHash(tab);
    await tab.goto(`${tab.url()}#${deflateRawSync(JSON.stringify(savedRun)).toString('base64url')}`);
    await sentenceOn(tab, /S2 restarts/).waitFor();
    expect((await replayInTerminal(tab)).out).toContain('6 events');
  });

  test('--failure opens the last failing run before its final step, and saves it with its servers', async () => {
    write(forgetful);
    const { root, toolkit } = book;
    const [found] = (await discover(root)).tasks.filter(({ id }) => id === task);
    if (!found) throw new Error('The task is missing.');
    const gradeAndSave = async () =>
      saveWithDiagrams(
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
    const { page: tab, problems } = await openPage(pageNamed('task-05-failure'));
    await readTraceHash(tab);
    await tab.locator('.cluster-notice', { hasText: 'failed in your last grading' }).waitFor();
    expect(await tab.locator('main').textContent()).not.toContain('Broken');
    expect(await tab.locator('.cluster-ending').count()).toBe(0);
    await tab.keyboard.press('ArrowRight');
    expect(await tab.locator('.cluster-caption').textContent()).toContain('at most one candidate');
    // The scenario has more servers than the default, so the saved run must record them.
    const hash = await readTraceHash(tab);
    await replayInTerminal(tab);
    expect(problems).toEqual([]);

    // The HTML report links to the same run.
    expect(await grade('report', '5')).toMatchObject({ code: 0 });
    await tab.goto(pathToFileURL(join(root, '.grade/report.html')).href);
    await tab.click('.focus a');
    await tab.click('.watched > summary');
    await tab.locator('.watched a', { hasText: 'Play this run' }).click();
    await tab.locator('.cluster-notice', { hasText: 'failed in your last grading' }).waitFor();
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
    const { page: tab, problems } = await openPaused({}, 'task-10-cluster');
    await choose(tab, 'S1 election', 'S1 disk write', 'S3 election', 'S3 disk write');
    await choose(tab, 'S2 RequestVote', 'S2 disk write', 'S2 RequestVote', 'S2 disk write');
    expect(await tab.locator('.cluster-caption').textContent()).toContain('at most one candidate');
    expect(problems).toEqual([]);
  });

  test.each(['light', 'dark'] as const)('is accessible on a phone in the %s colour scheme', async (colorScheme) => {
    await grade('play', '10');
    const { page: tab } = await openPaused(
      {
        colorScheme,
        viewport: { width: 390, height: 844 },
        hasTouch: true,
        isMobile: true,
      },
      'task-10-cluster',
    );
    await choose(tab, 'S1 election', 'S1 disk write');
    expect(await accessibilityProblems(tab)).toEqual([]);
    await tab.locator('[data-node="S2"]').tap();
    await tab.getByText('More faults').tap();
    expect(await accessibilityProblems(tab)).toEqual([]);
    // The page fits the screen without scrolling, and the nodes and the controls are large enough touch targets.
    expect(await tab.evaluate('[document.documentElement.scrollWidth, document.documentElement.scrollHeight]')).toEqual(
      [390, 844],
    );
    expect(
      await tab.evaluate(
        'Math.min(...[...document.querySelectorAll(".ring-node, .cluster-controls button, .inspector button")].flatMap((button) => (button.checkVisibility() ? [button.offsetHeight] : [])))',
      ),
    ).toBeGreaterThanOrEqual(44);
  });
});

test('--servers sets the cluster size', async () => {
  write(reference);
  expect(await grade('play', '5', '--servers', '5')).toMatchObject({ code: 0, err: '' });
  expect(readFileSync(pageNamed('task-05-cluster-of-5'), 'utf8')).toContain('nodes:["S1","S2","S3","S4","S5"]');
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
    err: matching(/^task-13 can't be played, because .* Playable tasks: 5 and 10\.\n$/s),
  });
  write('export const isUpToDate = ;');
  expect(await grade('play', '5')).toEqual({ code: 4, err: '', out: matching(/does not compile/) });
  write(`import { hash } from 'node:crypto';\n${reference}\nvoid hash;`);
  expect(await grade('play', '5')).toEqual({ code: 4, err: '', out: matching(/node:crypto/) });
});

const savedRun = JSON.parse(fixtureFile('1.4.0', 'runs', 'election.json').toString()) as PlayedRun;

test('replays a saved run, with and without added faults', async () => {
  write(reference);
  const replay = async (run: object): Promise<string> => {
    writeFileSync(join(book.root, 'run.json'), JSON.stringify(run));
    const { out, ...rest } = await grade('replay', '5', '--schedule', 'run.json');
    expect(rest).toEqual({ code: 0, err: '' });
    return out;
  };
  expect(await replay(savedRun)).toMatch(/6 events.*S1 leads term 1.*S2 restarts[^\n]*: term 1, vote S1/s);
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
    /up: S1↔S2\n.*\(lost\).*S3 crashes[^\n]* 2 /s,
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
    [{ task, runSetup: { servers: 1000 }, schedule: [start] }, /^run.json is not a saved run/],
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
    err: matching(/^There is no file none.json\./),
  });
  const cutOff = deflateRawSync(JSON.stringify(savedRun)).toString('base64url').slice(0, 100);
  expect(await grade('replay', '5', `--schedule=${cutOff}`)).toEqual({
    code: 2,
    out: '',
    err: matching(/^The run after --schedule is incomplete/),
  });
});

test.each(['--byzantine', '--liar'])('%s is rejected for a protocol that tolerates only crashes', async (flag) => {
  const { code, err } = await grade('play', '5', flag, 'S1');
  expect(code).toBe(2);
  expect(err).toContain('task-05 has no Byzantine servers');
});
