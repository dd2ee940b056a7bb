import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { createCommandContext } from '../command-context.ts';
import { commands } from '../command-table.ts';
import { discover } from '../../../grading/workbook/discover.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook, fixtureWorkbook, type FixtureWorkbook } from '../../../testing/workbook.ts';
import { ESCAPE } from '../terminal/terminal.ts';
import { createFakeTerminal, type FakeTerminal } from '../../../testing/cli/fake-terminal.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { watchTasks } from '../watch/watch-tasks.ts';
import type { WatchOptions } from '../watch/watch-context.ts';

const testThatCalls = (name: string): string =>
  `test('${name}', async () => { await (await submission()).${name}(); });`;
const right = 'export const part = () => {};\nexport const other = () => {};\n';
const book = fixtureWorkbook([
  {
    id: 'task-01-one',
    testNames: ['part', 'other'],
    suite: `${testThatCalls('part')}\n${testThatCalls('other')}`,
    submission: right,
    exports: ['part', 'other'],
  },
  { id: 'task-02-two', testNames: ['part'], suite: testThatCalls('part'), submission: right },
]);
const { grade, start, finish } = gradeIn(book);
book.write(
  'tasks/task-01-one/mistakes/x-boom.ts',
  `export const mistake = {
    id: 'X-BOOM', title: 'it throws', symptom: 's', why: 'w', fix: 'f', source: 'Raft §5',
    hints: ['Why?', 'The rule.', 'The fix.'],
    signals: [{ kind: 'test', weight: 3, says: 'it fails', seen: ({ failed }) => failed('part') }],
  };`,
);
const file = join(book.root, 'tasks/task-01-one/part.ts');
const save = (text: string): void => writeFileSync(file, text);
const wrong = right.replace('{}', `{ throw new Error('boom'); }`);
const hanging = right.replace('{}', '{ for (;;); }');

interface RunningWatch extends FakeTerminal {
  readonly ended: Promise<ExitCode>;
}

const activeWatches: RunningWatch[] = [];
afterEach(async () => {
  for (const { press, ended } of activeWatches.splice(0)) {
    press('q');
    await ended;
  }
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
});

/** Saves `text` as task 1's file and starts watching it. */
function startWatch(text: string, overrides: Partial<WatchOptions> = {}): Promise<RunningWatch> {
  save(text);
  return startWatchIn(book, overrides);
}

/** Starts watching a workbook's first task on a fake terminal. */
async function startWatchIn(
  { root, toolkit }: FixtureWorkbook,
  overrides: Partial<WatchOptions> = {},
): Promise<RunningWatch> {
  const [task] = (await discover(root)).tasks;
  if (!task) throw new Error('There is no task.');
  const fake = createFakeTerminal();
  const context = createCommandContext({ root, cwd: root, toolkit, terminal: fake.terminal }, commands);
  const ended = watchTasks(context, task, { options: { seeds: null, firstSeed: 1 }, poll: false, ...overrides });
  const one = { ...fake, ended };
  activeWatches.push(one);
  return one;
}

test('clears the screen and regrades on each save', async () => {
  const { waitForText, clearCount, screen } = await startWatch(wrong);
  await waitForText(/^part\.ts: graded in [\d.]+ s\n\ntask-01 A fixture +1 of 2 tests, 1 of 2 points\n/);
  await waitForText('boom');
  await waitForText(/n next {2}h hint .* q quit\n$/);
  save(right);
  await waitForText(/^part\.ts saved, 1 line changed: graded in[^]*1 test fixed\./);
  expect(screen()).toContain('2 of 2 tests');
  expect(screen()).toMatch(/Next: task-02 A fixture +key n/);
  // Each of the two reports cleared the screen, as did the early failure, the old screen and the notice of the fixed test.
  expect(clearCount()).toBe(5);
  save(`${right}\nexport const more = (=>`);
  await waitForText(/^part\.ts saved, 2 lines changed: graded/);
  expect(screen()).toContain('does not compile');
  save(wrong);
  await waitForText(/^part\.ts saved, 3 lines changed: graded in[^]*1 test broken\./);
  expect(screen()).toContain('boom');
  await expect
    .poll(() => JSON.parse(readFileSync(join(book.root, '.grade/progress.json'), 'utf8')) as unknown)
    .toEqual({
      version: 1,
      tasks: {
        'task-01-one': { best: 2, last: 1, here: true, sourceHash: expect.stringMatching(/^[0-9a-f]{64}$/) as string },
      },
    });
});

test('offers the hint key for an unwritten step that has a walkthrough', async () => {
  const paxos = emptyWorkbook();
  copyTask(paxos, 'task-12-paxos-accept', /highest ballot reported/);
  const { waitForText, press, resize } = await startWatchIn(paxos);
  await waitForText(/Next, write chooseValue[^]*h hint/);
  resize({ columns: 80, rows: 24 });
  press('h');
  await waitForText(/“Step 1: [^]*key h/);
  press('h');
  await waitForText(/: .*walkthrough.* step 1\n[^]*\bsave\./);
});

test('fits the report and hints to the window, and shows the rest with m', async () => {
  const { waitForText, press, resize, screen } = await startWatch(wrong);
  await waitForText(/boom[^]*Test: part/);
  const expectFit = (rows: number): void => {
    expect(screen().split('\n').length).toBeLessThanOrEqual(rows);
    expect(screen()).toContain('1 of 2 points');
  };
  resize({ columns: 80, rows: 4 });
  await waitForText('Key m shows');
  expectFit(4);
  expect(screen()).toMatch(/✗ .*boom/);
  expect(screen()).not.toContain('Most likely');
  press('m');
  await waitForText('Most likely');
  expectFit(4);
  resize({ columns: 80, rows: 12 });
  press('h');
  await waitForText(/boom[^]*hint 1 of 2[^]*key h/);
  expectFit(12);
  resize({ columns: 200, rows: 8 });
  press('l');
  await waitForText(/^The Consensus[^]*task-01[^]*Page 1 of 2/);
  expect(screen().split('\n').length).toBeLessThanOrEqual(8);
  press('m');
  await waitForText(/^The Consensus[^]*Page 2 of 2/);
  resize({ columns: 90, rows: 40 });
  await waitForText(/^The Consensus[^]*q quit\n$/);
  press('m');
  await waitForText(/Test: part[^]*hint 1 of 2/);
  expect(screen()).not.toContain('Key m');
});

test('Escape returns to the failure from a list, a hint, a question and a later page', async () => {
  const { waitForText, press, resize, screen, statusLine } = await startWatch(wrong);
  await waitForText(/boom[^]*Test: part[^]*q quit/);
  const failure = screen();
  for (const [key, text] of [
    ['l', /^The Consensus[^]*Esc goes back/],
    ['c', /in 2 tasks[^]*Esc goes back/],
    ['h', /hint 1 of 2/],
  ] as const) {
    press(key);
    await waitForText(text);
    press(ESCAPE);
    await expect.poll(screen).toBe(failure);
  }
  press('g');
  await expect.poll(statusLine).toContain("Type a task's number");
  press(ESCAPE);
  await expect.poll(statusLine).toBe('');
  resize({ columns: 80, rows: 4 });
  await waitForText('Key m shows');
  press('m');
  await waitForText('Most likely');
  press(ESCAPE);
  await waitForText(/✗ .*boom/);
});

test('recovers from an infinite loop by timeout or on the next save', async () => {
  const { waitForText, screen, press } = await startWatch(hanging, {
    limits: { heartbeatTimeoutMs: 1000, hangReportMsMax: 0 },
  });
  await waitForText(/✗ The code did not respond[^]*Test: part/);
  expect(screen()).toContain('1 of 2 tests');
  expect(screen()).toContain('the process was killed. Your next save uses a new process.');
  save(right);
  await waitForText('2 of 2 tests');
  press('q');
  // With this timeout, only a save can end the run.
  const withoutTimeout = await startWatch(hanging, { limits: { heartbeatTimeoutMs: 10_000_000 } });
  const marker = join(book.root, 'looping');
  save(
    `import { writeFileSync } from 'node:fs';\n${hanging.replace('{ for', `{ writeFileSync(${JSON.stringify(marker)}, ''); for`)}`,
  );
  await expect.poll(() => existsSync(marker)).toBe(true);
  save(right);
  await withoutTimeout.waitForText('2 of 2 tests');
});

test('marks the old screen during a grading, acknowledges a key, and skips no hint', async () => {
  const { waitForText, press, screen, statusLine } = await startWatch(right, { limits: { heartbeatTimeoutMs: 1e7 } });
  await waitForText('2 of 2 tests');
  save(hanging);
  await waitForText(/^part\.ts saved, 1 line changed: grading… The screen below is old\.\n[^]*2 of 2 tests/);
  for (const key of 'hlhh') press(key);
  expect(statusLine()).toContain('Key h: the hint follows this grading.');
  // This save interrupts the grading, so the key waits for the next one.
  save(wrong);
  await waitForText(/boom[^]*hint 1 of 2/);
  rmSync(join(book.root, '.grade/hints.json'));
  for (const key of 'hhhd') press(key);
  await waitForText(/Key h shows a hint|npx grade debug/);
  press('h');
  await waitForText(/hint \d of 2|last hint/);
  expect(screen()).toContain('hint 2 of 2');
});

test('wraps a syntax error and messages at words, and advises a save', async () => {
  const { waitForText, press, resize, screen } = await startWatch(`${right}export const ${'long'.repeat(15)} = (=>`);
  await waitForText('does not compile');
  resize({ columns: 44, rows: 60 });
  for (const [key, text] of [
    ['h', /hints[^]*\ssave\./],
    ['p', /No run\sfailed/],
  ] as const) {
    press(key);
    await waitForText(text);
    expect(screen()).not.toMatch(/.{45}/);
    expect(screen().match(/does\s+not\s+compile/g)).toHaveLength(1);
  }
});

test('g goes to the task that is typed', async () => {
  const { waitForText, press } = await startWatch(wrong);
  await waitForText('q quit');
  for (const key of 'g9\r') press(key);
  await waitForText('There is no task');
  for (const key of 'g2\r') press(key);
  await waitForText(/task-02 A fixture +1 of 1 test/);
});

test('handles a file that is replaced, briefly missing or deleted', async () => {
  const { waitForText, clearCount } = await startWatch(wrong);
  await waitForText('boom');
  writeFileSync(`${file}.tmp`, right);
  renameSync(`${file}.tmp`, file);
  await waitForText('2 of 2 tests');
  rmSync(file);
  save(wrong);
  await waitForText('boom');
  expect(clearCount()).toBe(8);
  rmSync(file);
  await waitForText(/^part\.ts was deleted\n[^]*does not exist/);
  save(right);
  await waitForText('2 of 2 tests');
});

test('regrades when a suite changes', async () => {
  const suite = join(book.root, 'tasks/task-01-one/hidden/unit.test.ts');
  const before = readFileSync(suite, 'utf8');
  onTestFinished(() => writeFileSync(suite, before));
  const { waitForText } = await startWatch(right);
  await waitForText('2 of 2 tests');
  writeFileSync(suite, before.replace('.other()', '.another()'));
  await waitForText(
    /^part\.ts rerun, because its grading files changed: graded in[^]*another is not a function[^]*1 test broken\./,
  );
  writeFileSync(suite, before);
  await waitForText(/grading files changed: graded in[^]*2 of 2 tests[^]*1 test fixed\./);
});

test('reads task.json files that are edited while it runs', async () => {
  const retitle = (id: string, title: string): void => {
    const manifest = join(book.root, 'tasks', id, 'task.json');
    const original = readFileSync(manifest, 'utf8');
    onTestFinished(() => writeFileSync(manifest, original));
    writeFileSync(manifest, original.replace('A fixture', title));
  };
  const { waitForText, press } = await startWatch(right);
  await waitForText('Next: task-02 A fixture');
  retitle('task-02-two', 'Second title');
  press('r');
  await waitForText('Next: task-02 Second title');
  press('l');
  await waitForText(/^The Consensus[^]*Second title/);
  retitle('task-01-one', 'First title');
  await waitForText(/task-01 First title +2 of 2 tests/);
});

test('responds to the keyboard shortcuts', async () => {
  const { waitForText, screen, press, ended, isListening } = await startWatch(wrong);
  await waitForText('boom');
  press('h');
  await waitForText('hint 1 of 2');
  press('d');
  await waitForText(/(Key h shows a hint\.|npx grade debug task-01)\n\nn next/);
  press('p');
  await waitForText('No run failed when task-01 was last graded');
  press('l');
  await waitForText(/^The Consensus: 0 of 2 tasks done, 1 of 3 points\n[^]*q quit\n$/);
  press('c');
  await waitForText(
    /^ {2}· task-01 {2}A fixture {2}1 of 2 tests, 1 of 2 points\n {2}✓ task-02 {2}A fixture {2}1 of 1 test, 1 of 1 point\n\n2 of 3 points in 2 tasks\./,
  );
  press('r');
  await waitForText(/^part\.ts rerun: graded in/);
  press('n');
  await waitForText('All other tasks are solved.');
  press('?');
  press('x');
  await waitForText("Can't generate the starter of task-01-one: solutions/task-01-one has no reference.");
  expect(screen()).toContain('part.ts rerun');
  press('\u0003');
  expect(await ended).toBe(exitCodes.interrupted);
  expect(isListening()).toBe(false);
});

test('n moves to the next unsolved task and q quits', async () => {
  const { waitForText, press, ended } = await startWatch(right);
  await waitForText(/Next: task-02/);
  press('n');
  await waitForText(/^part\.ts: graded in [^]*task-02 A fixture +1 of 1 test/);
  // Task 1 is no longer watched, so this save must not trigger a grading.
  save(wrong);
  press('l');
  await waitForText('2 of 2 tasks done');
  press('q');
  expect(await ended).toBe(exitCodes.passed);
});

test("says so if another task's file is saved", async () => {
  const { waitForText, screen } = await startWatch(wrong);
  await waitForText(/q quit\n$/);
  writeFileSync(join(book.root, 'tasks/task-02-two/part.ts'), `${right}// Edited.\n`);
  await waitForText('You saved task-02, but only task-01 is graded here. Key g goes to another task.');
  expect(screen()).toContain('boom');
});

test('i starts the interview drill and s shows the solutions of a solved task', async () => {
  book.write(
    'tasks/task-01-one/interview.md',
    '## Why five servers?\n\nTo lose two.\n\n## Why not four?\n\nThey lose one.\n',
  );
  const { waitForText, press, screen, ended } = await startWatch(right);
  await waitForText(/Interview questions +key i\n\n {2}Next: task-02 .* key n\n/);
  press('i');
  await waitForText(/^2 questions[^]*Enter for the answer, q to quit>\n$/);
  for (const key of 'no\r') press(key);
  await waitForText(/To lose two\.[^]*How did it go\? 1 to 4, q to quit>\n$/);
  press('3');
  await waitForText(/Why not four\?[^]*q to quit>\n$/);
  expect(screen()).not.toContain('They lose one.');
  // Here q needs Enter, because an answer may start with q.
  for (const key of 'q\r') press(key);
  await waitForText(/1 answer: 1 good\.[^]*q quit\n$/);
  press('s');
  await waitForText('No solution is available for task-01-one.');
  book.write('solutions/task-01-one/part.ts', right);
  book.write('solutions/task-01-one/accepted/arrows.ts', '// Another way.\nexport const other = 1;\n');
  press('s');
  await waitForText(
    / {2}1 reference {2}The lesson's design\.\n {2}2 arrows {5}Another way\.\nWhich one\? Press its number\.\n$/,
  );
  press('2');
  await waitForText(
    /^Esc goes back\.\ntask-01 A fixture: arrows\n.*arrows\.ts\n\n── other ─+\nYours, [^]*\nIn arrows:\n {2}\/\/ Another way\.\n[^]*\nn next /,
  );
  rmSync(join(book.root, 'solutions/task-01-one'), { recursive: true });
  press('\u0003');
  expect(await ended).toBe(exitCodes.interrupted);
  rmSync(join(book.root, 'tasks/task-01-one/interview.md'));
});

test('x backs up and resets the file after confirmation, and work that is otherwise lost is offered back', async () => {
  const fullWorkbook = emptyWorkbook();
  expect((await gradeIn(fullWorkbook).grade('dev', 'new', 'one', '--number', '41')).code).toBe(0);
  const path = join(fullWorkbook.root, 'tasks/task-41-one/one.ts');
  const starter = readFileSync(path, 'utf8');
  writeFileSync(path, 'mine\n');
  const { waitForText, press, ended, screen } = await startWatchIn(fullWorkbook);
  await waitForText('does not export');
  press('x');
  await waitForText(/lines of tasks\/task-41-one\/one\.ts differ from the starter\. Restore the starter\? \[y\/N\]/);
  press('n');
  await waitForText('one.ts was not changed.');
  press('x');
  await waitForText(/\[y\/N\]\n$/);
  press('y');
  await waitForText(/^one\.ts reset: graded in/);
  // An untouched starter is not shown as failing.
  expect(screen()).toMatch(/Not written yet\. Next, write \w+:\n +tasks\/task-41-one\/one\.ts:\d+ +your file/);
  expect(screen()).not.toMatch(/✗|fail|broken/);
  await waitForText('To get your code back: npx grade restore task-41');
  expect(readFileSync(path, 'utf8')).toBe(starter);
  expect(readFileSync(join(fullWorkbook.root, '.grade/backup/task-41-one/2-one.ts'), 'utf8')).toBe('mine\n');
  press('x');
  await waitForText('one.ts already matches the starter: nothing to reset.');
  expect(screen()).not.toContain('was overwritten');
  writeFileSync(path, 'later\n');
  await waitForText('does not export');
  writeFileSync(path, starter);
  await waitForText('To get it back: npx grade restore task-41');
  press('q');
  expect(await ended).toBe(exitCodes.passed);
});

test('polls the file when file watching fails or --poll is given', async () => {
  const watchError = Object.assign(new Error('too many'), { code: 'ENOSPC' });
  const { waitForText, press, ended } = await startWatch(wrong, {
    watch: () => {
      throw watchError;
    },
  });
  await waitForText('Your file is checked five times a second, because the system does not report saves (ENOSPC).');
  save(right);
  await waitForText('2 of 2 tests');
  press('q');
  await ended;
  const polling = await startWatch(wrong, { poll: true });
  await polling.waitForText('five times a second, because --poll is set');
  save(right);
  await polling.waitForText('2 of 2 tests');
});

test.each([[[]], [['--poll']]])('prints plain text without a terminal and exits on SIGTERM: %j', async (options) => {
  save(wrong);
  const child = start(['watch', '1', ...options]);
  let out = '';
  child.stdout?.on('data', (chunk: Buffer) => (out += String(chunk)));
  const outcome = finish(child);
  await expect.poll(() => out).toContain('boom');
  save(right);
  await expect.poll(() => out).toMatch(/Next: task-02 A fixture +npx grade watch task-02/);
  expect(out).not.toContain('\u001b');
  expect(out).not.toContain('q quit');
  child.kill('SIGTERM');
  expect(await outcome).toMatchObject({ code: 130, err: '' });
});

test('exits if no task is named and all are solved', async () => {
  await grade('1', '2');
  save(right);
  await grade('1');
  const done = await grade('watch');
  expect(done).toMatchObject({ code: 0, err: '' });
  expect(done.out).toContain('All tasks are solved.');
});

test.each([
  [['watch', '1', '2'], 'Name one task to watch'],
  [['watch', 'all'], 'Name one task to watch'],
  [['watch', 'onee'], 'Did you mean `one`?'],
  [['watch', '1', '--pol'], 'Did you mean `--poll`?'],
  [['watch', '1', '--seeds', '0'], '--seeds needs a whole number'],
] as const)('%j is a usage error', async (args, message) => {
  const { code, out, err } = await grade(...args);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(message);
});

test("explains the current step's failure while a later step's test is still running", async () => {
  const own = emptyWorkbook();
  copyTask(own, 'task-03-commitment');
  const path = 'task-03-commitment/commitment.ts';
  const faulty = readFileSync(join(own.root, 'solutions', path), 'utf8')
    .replace('Math.floor(voters.length / 2) + 1', 'Math.ceil(voters.length / 2)')
    .replace('if (termAt(quorumIndex)', (start) => `/^(a+)+$/.test('a'.repeat(64) + '!'); ${start}`);
  own.write(`tasks/${path}`, faulty);
  const { resize, aboveStatus, screen } = await startWatchIn(own, { limits: { heartbeatTimeoutMs: 10_000_000 } });
  resize({ columns: 80, rows: 40 });
  await expect
    .poll(aboveStatus)
    .toMatch(/counting the points[^]*Step 1 of 3[^]*in quorumMatch[^]*\d+ \|[^]*Most likely: [^]*exactly half/);
  resize({ columns: 60, rows: 10 });
  await expect.poll(() => aboveStatus().split('\n').length).toBeLessThan(10);
  expect(aboveStatus()).toContain('✗');
  expect(aboveStatus()).not.toMatch(/.{61}/);
  expect(screen()).not.toContain('graded in');
});
