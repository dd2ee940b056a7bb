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
import { buttonFor, hashOf, move } from '../testing/board.ts';
import { gradeIn } from '../testing/grade-in.ts';

const task = 'task-05-election-restriction';
const capstone = 'task-10-linearizable-kv';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const id of [task, capstone, 'task-13-paxos-safety']) copyTask(book, id);
const page = join(book.root, '.grade/play.html');
const reference = readFileSync(join(book.root, 'solutions', task, 'election.ts'), 'utf8');
const write = (text: string): void => book.write(`tasks/${task}/election.ts`, text);
/** Forgets whom it has voted for. */
const forgetful = reference.replace(/const isFree = .*;/, 'const isFree = true;');

/** A fault has the point before it that shows faults: `.S1 loses`. */
function choose(at: Page, choice: string): Promise<void> {
  return move(at, async () => {
    if (choice.startsWith('.')) await at.keyboard.press('.');
    await buttonFor(at, choice.replace('.', '')).click();
  });
}

const refused = (sentence: RegExp): unknown => expect.stringMatching(sentence);

describe.runIf(hasBrowser())('a cluster played by hand in a page', () => {
  test('does what the code does, shows the rule that breaks, and is told in the terminal with the same trace', async () => {
    write(forgetful);
    expect(await grade('play', '5')).toMatchObject({ code: 0, err: '' });
    const { page: at, complaints } = await openPage(page, { viewport: { width: 1280, height: 800 } });
    for (const choice of [
      'S1 election',
      'S1 write',
      'S3 election',
      'S3 write',
      '.S1 loses RequestVote',
      'S2 RequestVote',
      'S2 write',
      '.S2 cut off from S1',
      'S2 RequestVote',
    ])
      await choose(at, choice);
    const before = await hashOf(at);
    await at.keyboard.press('=');
    const other = at.locator('.told', { hasText: 'The reference' });
    expect(await other.textContent()).toMatch(
      /^onRequestVote, at S2: votedFor becomes S3\.The reference: votedFor stays S1\./,
    );
    await choose(at, 'S2 write');
    expect(await at.locator('.ending').textContent()).toMatch(/S2 .*vote.*One vote/is);
    await at.locator('.ending', { hasText: 'Where it goes wrong: onRequestVote, at S2' }).waitFor();
    const hash = await hashOf(at);

    const [saved] = await Promise.all([at.waitForEvent('download'), at.keyboard.press('Control+s')]);
    const file = join(book.root, 'run.json');
    await saved.saveAs(file);
    const told = await grade('replay', '5', '--schedule', 'run.json', '--all');
    expect(told.err).toBe('');
    expect(told.code).toBe(1);
    expect(told.out.replaceAll(/\s+/g, ' ')).toContain(`sha-256 ${hash}`);
    expect(told.out).toContain('Where it goes wrong: onRequestVote');
    expect(told.out).toMatch(/S3 ──RequestVote──✕ S1 .*\(lost\).*links cut: S1↔S2/s);

    // One step back, and from there another way; the address alone brings it all back.
    await at.keyboard.press('Backspace');
    await at.waitForSelector(`.board[data-hash="${before}"]`);
    for (const choice of ['S1 heal', 'S1 from S2']) await choose(at, choice);
    await at.keyboard.press('=');
    await at.locator('.told', { hasText: 'would do the same' }).waitFor();
    expect(await at.locator('.choices h3').first().textContent()).toBe('S1 leads term 1');
    const there = await hashOf(at);
    await at.reload();
    expect(await hashOf(at)).toBe(there);

    // By itself it goes another way each time, until a rule breaks; and all of that is taken back at once.
    const press = (key: string): Promise<void> => move(at, () => at.keyboard.press(key));
    await press('Home');
    const start = await hashOf(at);
    for (await press('+'); (await at.locator('.ending').count()) === 0; await press('+')) {
      await press('-');
      expect(await hashOf(at)).toBe(start);
    }
    expect(await at.locator('.ending').textContent()).toContain('One vote');
    expect(complaints).toEqual([]);
  });

  test('has a step in its address as soon as it shows it', async () => {
    write(reference);
    await grade('play', '5');
    const { page: at } = await openPage(page);
    await hashOf(at);
    await at.evaluate(
      'new MutationObserver(() => (window.addressThen = location.hash)).observe(document.querySelector(".board"), { attributeFilter: ["data-hash"] })',
    );
    await choose(at, 'S1 election');
    expect(await at.evaluate('addressThen')).toMatch(/^#.+/);
  });

  test('goes on beside code that never comes back', async () => {
    write(reference.replace(/const isFree = .*;/, 'while (state.currentTerm > 0);\n$&'));
    await grade('play', '5');
    const { page: at, complaints } = await openPage(page);
    for (const choice of ['S1 election', 'S1 write']) await choose(at, choice);
    const before = await hashOf(at);
    await at.locator('.deliver').first().click();
    await at.waitForSelector('.told .wrong');
    expect(await at.locator('.told').textContent()).toMatch(
      /^S2’s code doesn’t come back from this step: RequestVote.* from S1\./,
    );
    await at.keyboard.press('ArrowLeft');
    await at.locator('.told', { hasText: 'S1 begins to write' }).waitFor();
    expect(await hashOf(at)).toBe(before);
    await choose(at, 'S2 crash');
    expect(complaints).toEqual([]);
  });

  test('begins with the run that failed last, before its last step, and keeps it with its servers', async () => {
    write(forgetful);
    const { root, toolkit } = book;
    const [found] = (await discover(root)).tasks.filter(({ id }) => id === task);
    if (!found) throw new Error('The task is missing.');
    const failing = async () =>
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
    await failing();
    expect(await grade('play', '5', '--failure')).toMatchObject({ code: 0, err: '' });
    const { page: at, complaints } = await openPage(page);
    await hashOf(at);
    expect(await at.locator('.told').textContent()).toContain('failed in your last grading');
    expect(await at.locator('.ending').count()).toBe(0);
    await at.keyboard.press('ArrowRight');
    await at.waitForSelector('.ending');
    expect(await at.locator('.ending').textContent()).toContain('One vote');
    // The scenario's servers are more than those of other runs by hand.
    const hash = await hashOf(at);
    const [saved] = await Promise.all([at.waitForEvent('download'), at.keyboard.press('Control+s')]);
    await saved.saveAs(join(root, 'run.json'));
    const told = await grade('replay', '5', '--schedule', 'run.json', '--all');
    expect(told.out.replaceAll(/\s+/g, ' ')).toContain(`sha-256 ${hash}`);
    expect(complaints).toEqual([]);

    // The report's page leads there by one click.
    expect(await grade('report', '5')).toMatchObject({ code: 0 });
    await at.goto(pathToFileURL(join(root, '.grade/report.html')).href);
    await at.locator('details[open] a', { hasText: 'Play this run' }).click();
    await hashOf(at);
    expect(await at.locator('.told').textContent()).toMatch(
      /^Broken at event \d+: S3 votes for itself.*failed in your last grading/,
    );
    await at.keyboard.press('ArrowRight');
    await at.waitForSelector('.ending');
    expect(await hashOf(at)).toBe(hash);

    write(reference);
    expect(await grade('play', '5', '--failure')).toEqual({ code: 1, err: '', out: refused(/passes now/) });
    await failing();
    expect(await grade('play', '5', '--failure')).toEqual({
      code: 1,
      err: '',
      out: refused(/^No run failed when task-05 was last graded/),
    });
  });

  test('has all that is the learner’s own in a capstone', async () => {
    write(forgetful);
    cpSync(
      join(book.root, 'solutions', capstone, 'linearizable-kv.ts'),
      join(book.root, 'tasks', capstone, 'linearizable-kv.ts'),
    );
    await grade('play', '10');
    const { page: at, complaints } = await openPage(page);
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
      await choose(at, choice);
    expect(await at.locator('.ending').textContent()).toContain('One vote');
    expect(complaints).toEqual([]);
  });

  test.each(['light', 'dark'] as const)(
    'can be used by everybody in the %s scheme, on a phone too',
    async (colorScheme) => {
      const { page: at } = await openPage(page, { colorScheme, viewport: { width: 390, height: 844 } });
      await move(at, () => at.keyboard.press('1'));
      expect(await accessibilityProblems(at)).toEqual([]);
      await at.keyboard.press('.');
      await at.locator('#next', { hasText: 'What goes wrong?' }).waitFor();
      expect(await accessibilityProblems(at)).toEqual([]);
      // The picture and what comes next are in sight together, and a thumb can hit every button.
      expect(
        await at.evaluate('[document.documentElement.scrollWidth, document.documentElement.scrollHeight]'),
      ).toEqual([390, 844]);
      expect(
        await at.evaluate(
          'Math.min(...[...document.querySelectorAll("button")].flatMap((button) => (button.checkVisibility() ? [button.offsetHeight] : [])))',
        ),
      ).toBeGreaterThanOrEqual(44);
    },
  );
});

test('a cluster can have more servers', async () => {
  write(reference);
  expect(await grade('play', '5', '--servers', '5')).toMatchObject({ code: 0, err: '' });
  expect(readFileSync(page, 'utf8')).toContain('nodes:["S1","S2","S3","S4","S5"]');
  expect(await grade('play', '5', '--servers', '10')).toEqual({
    code: 2,
    out: '',
    err: refused(/^--servers needs a whole number from 1 to 9/),
  });
});

test('what can’t be played is refused in a sentence', async () => {
  expect(await grade('play', '13')).toEqual({
    code: 2,
    out: '',
    err: refused(/^task-13 can't be played, because .* Playable tasks: 1, .* and 20\.\n$/s),
  });
  write('export const isUpToDate = ;');
  expect(await grade('play', '5')).toEqual({ code: 4, err: '', out: refused(/does not compile/) });
  write(`import { hash } from 'node:crypto';\n${reference}\nvoid hash;`);
  expect(await grade('play', '5')).toEqual({ code: 4, err: '', out: refused(/node:crypto/) });
});

/** As pages have saved it since there are any. */
const kept = {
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

test('a run that was kept is told as it was, and goes on with whatever can go wrong', async () => {
  write(reference);
  const told = async (run: object): Promise<string> => {
    writeFileSync(join(book.root, 'run.json'), JSON.stringify(run));
    const { out, ...rest } = await grade('replay', '5', '--schedule', 'run.json');
    expect(rest).toEqual({ code: 0, err: '' });
    return out;
  };
  expect(await told(kept)).toMatch(/6 events.*S1 leads term 1.*S2 restarts from its disk: term 1, vote S1/s);
  const more = [
    { do: 'cut', node: 'S3' },
    { do: 'heal', node: 'S1' },
    { do: 'lose', cause: 5, to: 'S3', nth: 0 },
    { do: 'crash', node: 'S3', afterEffects: 1 },
    { do: 'disarm', node: 'S3' },
    { do: 'crash', node: 'S3', afterEffects: 1 },
    { do: 'fire', node: 'S3', timer: 'election' },
    { do: 'written', node: 'S3' },
  ].map((choice, i) => ({ id: 12 + i, at: 400 + i, choice }));
  expect(await told({ ...kept, schedule: [...kept.schedule, ...more] })).toMatch(
    /only these links are up: S1↔S2.*\(lost\).*S3 crashes; 2 of its effects had not left/s,
  );
});

test('a file that holds no such run is refused in a sentence', async () => {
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
  for (const [kept, sentence] of refusals) {
    writeFileSync(join(book.root, 'run.json'), typeof kept === 'string' ? kept : JSON.stringify(kept));
    expect(await grade('replay', '5', '--schedule', 'run.json')).toMatchObject({
      code: 2,
      out: '',
      err: refused(sentence),
    });
  }
  expect(await grade('replay', '5', '--schedule', 'none.json')).toEqual({
    code: 2,
    out: '',
    err: refused(/^none.json can't be read \(ENOENT\)/),
  });
});

test.each(['--byzantine', '--liar'])('%s is rejected for a protocol that tolerates only crashes', async (flag) => {
  const { code, err } = await grade('play', '5', flag, 'S1');
  expect(code).toBe(2);
  expect(err).toContain('task-05 has no Byzantine servers');
});
