import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { discover } from '../../workbook/discover.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { emptyWorkbook, fixtureWorkbook, type FixtureWorkbook } from '../../testing/workbook.ts';
import { fakeSeat, type FakeSeat } from '../testing/fake-seat.ts';
import { gradeIn } from '../testing/grade-in.ts';
import { watchTasks } from '../watch/watch-tasks.ts';
import type { WatchOptions } from '../watch/place.ts';

const calls = (name: string): string => `test('${name}', async () => { await (await submission()).${name}(); });`;
const right = 'export const part = () => {};\nexport const other = () => {};\n';
const book = fixtureWorkbook([
  {
    id: 'task-01-one',
    lists: ['part', 'other'],
    suite: `${calls('part')}\n${calls('other')}`,
    submission: right,
    exports: ['part', 'other'],
  },
  { id: 'task-02-two', lists: ['part'], suite: calls('part'), submission: right },
]);
const { grade, start, finish } = gradeIn(book);
const file = join(book.root, 'tasks/task-01-one/part.ts');
const save = (text: string): void => writeFileSync(file, text);
const wrong = right.replace('{}', `{ throw new Error('boom'); }`);
const hanging = right.replace('{}', '{ for (;;); }');

interface Watching extends FakeSeat {
  readonly ended: Promise<ExitCode>;
}

const open: Watching[] = [];
afterEach(async () => {
  for (const { press, ended } of open.splice(0)) {
    press('q');
    await ended;
  }
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
});

/** Watches task 1 from a terminal. */
function watching(text: string, more: Partial<WatchOptions> = {}): Promise<Watching> {
  save(text);
  return watchingIn(book, more);
}

/** The first task of a workbook. */
async function watchingIn({ root, toolkit }: FixtureWorkbook, more: Partial<WatchOptions> = {}): Promise<Watching> {
  const [task] = (await discover(root)).tasks;
  if (!task) throw new Error('There is no task.');
  const seat = fakeSeat();
  const session = { root, cwd: root, toolkit, terminal: seat.terminal };
  const ended = watchTasks(session, task, { options: { seeds: null, firstSeed: 1 }, poll: false, ...more });
  const one = { ...seat, ended };
  open.push(one);
  return one;
}

test('each save leads to a verdict on an empty screen', async () => {
  const { sees, screens, screen } = await watching(wrong);
  await sees(/^part\.ts: graded in [\d.]+ s\n\ntask-01 A fixture +1 of 2 tests, 1 of 2 points\n/);
  await sees('boom');
  await sees(/n next task {2}h hint .* q quit\n$/);
  save(right);
  await sees(/^part\.ts saved, 1 line changed: graded in[^]*1 test fixed\./);
  expect(screen()).toContain('2 of 2 tests');
  expect(screen()).toMatch(/Next: task-02 A fixture +key n/);
  // What was fixed stood there first, and then the whole report.
  expect(screens()).toBe(3);
  save(`${right}\nexport const more = (=>`);
  await sees(/^part\.ts saved, 2 lines changed/);
  expect(screen()).toContain('does not compile');
  save(wrong);
  await sees(/^part\.ts saved, 3 lines changed: graded in[^]*1 test broken\./);
  expect(screen()).toContain('boom');
  await expect
    .poll(() => JSON.parse(readFileSync(join(book.root, '.grade/progress.json'), 'utf8')) as unknown)
    .toEqual({ version: 1, tasks: { 'task-01-one': { best: 2, last: 1, here: true } } });
});

test('a loop is survived, and a save ends it early', async () => {
  const { sees, screen, press } = await watching(hanging, { limits: { silenceMsMax: 1000, hangReportMsMax: 0 } });
  await sees('part (timeout)');
  expect(screen()).toContain('1 of 2 tests');
  expect(screen()).toContain('the process was killed. A new one is there for your next save.');
  save(right);
  await sees('2 of 2 tests');
  press('q');
  // Nothing but the save can end this one.
  const patient = await watching(hanging, { limits: { silenceMsMax: 10_000_000 } });
  const pids = join(book.root, 'looping');
  save(
    `import { writeFileSync } from 'node:fs';\n${hanging.replace('{ for', `{ writeFileSync(${JSON.stringify(pids)}, ''); for`)}`,
  );
  await expect.poll(() => existsSync(pids)).toBe(true);
  save(right);
  await patient.sees('2 of 2 tests');
});

test('a file that is exchanged, away for a moment, or away for good', async () => {
  const { sees, screens } = await watching(wrong);
  await sees('boom');
  writeFileSync(`${file}.tmp`, right);
  renameSync(`${file}.tmp`, file);
  await sees('2 of 2 tests');
  rmSync(file);
  save(wrong);
  await sees('boom');
  expect(screens()).toBe(5);
  rmSync(file);
  await sees(/^part\.ts is gone\n[^]*does not exist/);
  save(right);
  await sees('2 of 2 tests');
});

test('a changed suite leads to a new verdict', async () => {
  const suite = join(book.root, 'tasks/task-01-one/hidden/unit.test.ts');
  const before = readFileSync(suite, 'utf8');
  const { sees } = await watching(right);
  await sees('2 of 2 tests');
  writeFileSync(suite, before.replace('.other()', '.another()'));
  await sees(
    /^part\.ts once more, because the files that grade it have changed: graded in[^]*another is not a function[^]*1 test broken\./,
  );
  writeFileSync(suite, before);
  await sees(/have changed: graded in[^]*2 of 2 tests[^]*1 test fixed\./);
});

test('reads task.json files that are edited while it runs', async () => {
  const retitle = (id: string, title: string): void => {
    const manifest = join(book.root, 'tasks', id, 'task.json');
    const original = readFileSync(manifest, 'utf8');
    onTestFinished(() => writeFileSync(manifest, original));
    writeFileSync(manifest, original.replace('A fixture', title));
  };
  const { sees, press } = await watching(right);
  await sees('Next: task-02 A fixture');
  retitle('task-02-two', 'Second title');
  press('r');
  await sees('Next: task-02 Second title');
  press('l');
  await sees(/^The Consensus[^]*Second title/);
  retitle('task-01-one', 'First title');
  await sees(/task-01 First title +2 of 2 tests/);
});

test('keys', async () => {
  const { sees, screen, press, ended, isListening } = await watching(wrong);
  await sees('boom');
  press('h');
  await sees('None of the mistakes that this workbook knows fits');
  press('d');
  await sees(/ {1,2}npx grade (hint|debug) task-01\n$/);
  press('p');
  await sees('No run failed when task-01 was last graded');
  press('l');
  await sees(/^The Consensus: 0 of 2 tasks done, 1 of 3 points\n[^]*q quit\n$/);
  press('c');
  await sees(
    /^ {2}· task-01 {2}A fixture {2}1 of 2 tests, 1 of 2 points\n {2}✓ task-02 {2}A fixture {2}1 of 1 test, 1 of 1 point\n\n2 of 3 points in 2 tasks\./,
  );
  press('r');
  await sees(/^part\.ts once more: graded in/);
  press('n');
  await sees('All other tasks are solved.');
  press('?');
  press('x');
  await sees("Can't generate the starter of task-01-one: solutions/task-01-one has no reference.");
  expect(screen()).toContain('part.ts once more');
  press('\u0003');
  expect(await ended).toBe(exitCodes.interrupted);
  expect(isListening()).toBe(false);
});

test('n leads to the next task that is not done, and q ends it', async () => {
  const { sees, press, ended } = await watching(right);
  await sees(/Next: task-02/);
  press('n');
  await sees(/^part\.ts: graded in [^]*task-02 A fixture +1 of 1 test/);
  // Task 1's file is nobody's concern any more; a new verdict would come with an empty screen.
  save(wrong);
  press('l');
  await sees('2 of 2 tasks done');
  press('q');
  expect(await ended).toBe(exitCodes.passed);
});

test('what there is to a solved task is a key away, and interview questions take single keys', async () => {
  book.write(
    'tasks/task-01-one/interview.md',
    '## Why five servers?\n\nTo lose two.\n\n## Why not four?\n\nThey lose one.\n',
  );
  const { sees, press, screen, ended } = await watching(right);
  await sees(/Interviewers ask +key i\n +Why five servers\?\n +Why not four\?\n/);
  press('i');
  await sees(/^2 questions[^]*Enter for the answer, q to quit>\n$/);
  for (const key of 'no\r') press(key);
  await sees(/To lose two\.[^]*How did it go\? 1 to 4, q to quit>\n$/);
  press('3');
  await sees(/Why not four\?[^]*q to quit>\n$/);
  expect(screen()).not.toContain('They lose one.');
  // An answer may begin with that.
  for (const key of 'q\r') press(key);
  await sees(/1 answer: 1 good\.[^]*q quit\n$/);
  press('s');
  await sees('No solution is available for task-01-one.');
  book.write('solutions/task-01-one/part.ts', right);
  book.write('solutions/task-01-one/accepted/arrows.ts', '// Another way.\n');
  press('s');
  await sees(/Which one\? 1 reference {2}2 arrows\n$/);
  press('2');
  await sees(/^task-01 A fixture: arrows\n.*arrows\.ts\n\n {2}\/\/ Another way\.\n\nn next task/);
  rmSync(join(book.root, 'solutions/task-01-one'), { recursive: true });
  press('\u0003');
  expect(await ended).toBe(exitCodes.interrupted);
  rmSync(join(book.root, 'tasks/task-01-one/interview.md'));
});

test('x puts the starter back, once somebody has said so, and keeps the file', async () => {
  const whole = emptyWorkbook();
  expect((await gradeIn(whole).grade('dev', 'new', 'one', '--number', '41')).code).toBe(0);
  const path = join(whole.root, 'tasks/task-41-one/one.ts');
  const starter = readFileSync(path, 'utf8');
  writeFileSync(path, 'mine\n');
  const { sees, press, ended, screen } = await watchingIn(whole);
  await sees('does not export');
  press('x');
  await sees(/lines of tasks\/task-41-one\/one\.ts differ from the starter\. Restore the starter\? \[y\/N\]/);
  press('n');
  await sees('one.ts was not changed.');
  press('x');
  await sees(/was not changed[^]*\[y\/N\]/);
  press('y');
  await sees(/^one\.ts put back: graded in/);
  // A starter has no failure.
  expect(screen()).toMatch(/Not written yet\. Next, write \w+:\n +tasks\/task-41-one\/one\.ts:\d+ +your file/);
  expect(screen()).not.toMatch(/✗|fail|broken/);
  await sees('cp .grade/backup/task-41-one/1-one.ts tasks/task-41-one/one.ts');
  expect(readFileSync(path, 'utf8')).toBe(starter);
  expect(readFileSync(join(whole.root, '.grade/backup/task-41-one/1-one.ts'), 'utf8')).toBe('mine\n');
  press('x');
  await sees('one.ts already matches the starter: nothing to reset.');
  press('q');
  expect(await ended).toBe(exitCodes.passed);
});

test('where the system gives no notice, the file is looked at', async () => {
  const refused = Object.assign(new Error('too many'), { code: 'ENOSPC' });
  const { sees, press, ended } = await watching(wrong, {
    watch: () => {
      throw refused;
    },
  });
  await sees('Your file is checked five times a second, because the system does not report saves (ENOSPC).');
  save(right);
  await sees('2 of 2 tests');
  press('q');
  await ended;
  const asked = await watching(wrong, { poll: true });
  await asked.sees('five times a second, because --poll is set');
  save(right);
  await asked.sees('2 of 2 tests');
});

test.each([[[]], [['--poll']]])(
  'without a terminal there are plain lines, and a signal ends it: %j',
  async (options) => {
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
  },
);

test('without a name it is the next task; when all are done there is none', async () => {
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
] as const)('%j is a wrong usage', async (args, sentence) => {
  const { code, out, err } = await grade(...args);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(sentence);
});
