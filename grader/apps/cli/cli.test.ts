import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { fixtureWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { commandWords } from './command-table.ts';

const marker = join(scratchFolder(), 'running');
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
    submission: `export const part = () => { throw new Error('\u001b[31mboom'); };`,
  },
  { id: 'task-03-broken', testNames: ['c'], suite: '', submission: 'export const part = (=>' },
  {
    id: 'task-04-slow',
    testNames: ['d', 'e'],
    suite: `
      import { writeFileSync } from 'node:fs';
      test('d', async () => {});
      test('e', () => { writeFileSync(${JSON.stringify(marker)}, ''); return new Promise(() => {}); });`,
    submission: 'export const part = 1;',
  },
  {
    id: 'task-05-loud',
    testNames: ['f'],
    suite: `test('f', async () => { (await submission()).part(); });`,
    submission: `export const part = () => { throw new Error('\\n  ::add-mask::x'); };`,
  },
]);
const { grade, start, finish } = gradeIn(book);
const readDocument = (file: string): unknown => JSON.parse(readFileSync(join(book.root, '.grade', file), 'utf8'));
for (const folder of ['templates', 'grader/apps/web'])
  cpSync(fileURLToPath(new URL(`../../../${folder}`, import.meta.url)), join(book.root, folder), { recursive: true });

test('shows the task map when run without arguments', async () => {
  const { code, out } = await grade();
  expect(code).toBe(0);
  expect(out).toContain('5 tasks done');
  expect(out).toContain('Next: task-01');
});

test('grades a task from within its folder and saves the progress', async () => {
  const { code, out, err } = await finish(start(['.'], join(book.root, 'tasks/task-01-good')));
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(
    /^task-01 A fixture +1 of 1 test, 1 of 1 point\n {2}✓ Solved\. 1 of 5 tasks done\.\n\n {2}Next: task-02 A fixture +npx grade watch task-02\n$/,
  );
  expect(JSON.parse(readFileSync(join(book.root, '.grade/progress.json'), 'utf8'))).toEqual({
    version: 1,
    tasks: {
      'task-01-good': { best: 1, last: 1, here: true, sourceHash: expect.stringMatching(/^[0-9a-f]{64}$/) as string },
    },
  });
});

test('exits with 1 for a failing task and 4 for a compile error', async () => {
  const failing = await grade('2', '--color');
  expect(failing.code).toBe(1);
  expect(failing.out).toContain('\\u{1b}[31mboom');
  const broken = await grade('3');
  expect(broken.code).toBe(4);
  expect(broken.out).toMatch(/part\.ts:1:22 does not compile[^]* {2}\| {22}\^/);
});

test('--json prints a single document, even for a usage error', async () => {
  const { code, out } = await grade('1', '2', '--json', '--seed', '7', '--seeds', '3');
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({ exitCode: 1, points: 1, maxPoints: 2, firstSeed: 7, seeds: 3 });
  const usageError = await grade('nothing', '--json');
  expect(JSON.parse(usageError.out)).toMatchObject({ exitCode: 2, error: usageError.err.trim() });
});

test('writes reports to .grade or to the given path', async () => {
  const { code, out, err } = await finish(
    start(['1', '2', '--html', '--markdown', 'out/new.md'], join(book.root, 'tasks')),
  );
  expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(out).toContain('Report: ../.grade/report.html\nReport: out/new.md\n');
  expect(readFileSync(join(book.root, '.grade/report.html'), 'utf8')).toContain('1 of 5 tasks done');
  expect(readFileSync(join(book.root, 'tasks/out/new.md'), 'utf8')).toContain('## The Consensus: 1 of 2 points');
  rmSync(join(book.root, 'tasks/out'), { recursive: true });
});

test('--html with --json keeps stdout valid JSON', async () => {
  const { code, out, err } = await grade('1', '--json', '--html=.grade/deep/a.html');
  expect({ code, err }).toEqual({ code: 0, err: 'Report: .grade/deep/a.html\n' });
  expect(JSON.parse(out)).toMatchObject({ exitCode: 0 });
});

test('an unwritable report leaves the other output intact, and never exits with 0', async () => {
  expect((await grade('1', '--html', 'grade.mjs/a.html')).code).toBe(3);
  const { code, out, err } = await grade('2', '--html', 'grade.mjs/a.html', '--markdown');
  expect(code).toBe(1);
  expect(out).toContain('Test: b');
  expect(out).toMatch(/Report: \.grade\/report\.md\n$/);
  expect(err).toMatch(
    /^Could not write the report to grade\.mjs\/a\.html \(.+\)\. Choose another path with --html <file>\.\n$/,
  );
});

test("exits with 0 for a course platform's format, even with a failing grade", async () => {
  const { code, out, err } = await grade('2', '--format', 'gradescope', '--out', '.grade/new/results.json');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(/Test: b[^]*\nReport: \.grade\/new\/results\.json\n$/);
  expect(readDocument('new/results.json')).toMatchObject({ score: 0, tests: [{ status: 'failed' }] });
});

test("writes the reason to a course platform's file when grading can't start", async () => {
  const { code, err } = await grade('nothing', '--format', 'prairielearn', '--out', '.grade/results.json');
  expect(code).toBe(2);
  expect(readDocument('results.json')).toMatchObject({
    gradable: false,
    format_errors: [expect.stringContaining(err.trim())],
  });
  const refused = await grade('1', '--format', 'gradescope', '--out', 'grade.mjs/results.json');
  expect(refused).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('Choose another path with --out <file>') as string,
  });
});

test('--format without --out prints only the document', async () => {
  const { code, out, err } = await grade('2', '--format', 'junit');
  expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(out).toMatch(/^<\?xml [^]*<\/testsuites>\n$/);
});

test("escapes GitHub Actions workflow commands in text from the learner's code", async () => {
  vi.stubEnv('GITHUB_ACTIONS', 'true');
  const { out } = await grade('5');
  expect(out).toContain('\\u{3a}:add-mask::x');
  expect(out).not.toMatch(/^\s*::/m);
});

test('reports a mistyped option with a hyphen once', async () => {
  const { err } = await grade('class', 'x', '--out', 'y', '--late-penality', '10%');
  expect(err.match(/no option `.*?`/g)).toEqual(['no option `--late-penality`']);
});

test.each([
  [['comit'], 'no task `comit`'],
  [['1', '--jsn'], 'Did you mean `--json`?'],
  [['1', '--seeds', '0'], '--seeds needs a whole number'],
  [['1', '--seed', 'x'], '--seed needs a whole number'],
  [['1', '--seed', '1', '--fresh'], 'Use only one of them'],
  [['dev', 'check', '--host', 'x'], 'Argument: host, Given: "x"'],
  [['dev', 'check', '--holder', 'x'], 'Argument: host, Given: "x"'],
  [['replay', '1', '7'], 'Unexpected argument `7`. Did you mean `--seed 7`?'],
  [['class', 'x', '--out', 'y', '--tasks', '3', '4'], 'Unexpected argument `4`. Did you mean `--tasks 3,4`?'],
  [['next', '1', 'more'], 'Unexpected argument `more`. Run `npx grade next --help`'],
  [['report', '--junit'], 'Did you mean `--format junit`?'],
  [['report', '--everything'], 'Run `npx grade report --help`'],
  [['dev', 'check', '--jobs'], 'Run `npx grade dev check --help`'],
  [['dev', 'chek'], 'Did you mean check?'],
  [['--html', 'task-01-good'], 'Put the tasks before the option: npx grade task-03 --html'],
  [['1', '--markdown', 'tasks/task-01-good/part.ts'], 'ends in .md'],
  [['1', '--html', '--html'], 'only once'],
  [['--html'], 'npx grade all --html'],
  [['1', '--htm'], 'Did you mean `--html`?'],
  [['1', '--format', 'gradscope'], 'Did you mean `gradescope`?'],
  [['1', '--format', 'junit', '--out', 'tasks/task-01-good/part.ts'], 'ends in .xml'],
  [['1', '--format', 'junit', '--markdown=-'], 'Only one format can go to standard output'],
  [['1', '--out', 'a.xml'], '--format junit'],
  [['dev'], 'Name a command'],
  [['hnt', '1'], 'Did you mean `hint`?'],
  [['1', '--watch'], 'Did you mean the command `npx grade watch`?'],
  [['1', '--all'], 'Run `npx grade --help` to list the options.'],
  [['reset', '--yes'], 'With --yes, name the task to reset'],
] as const)('%j gives a usage error without a stack trace', async (args, message) => {
  const { code, out, err } = await grade(...args);
  expect(code).toBe(2);
  expect(out).toBe('');
  expect(err).toContain(message);
  expect(err).not.toMatch(/^ +at /m);
});

test('prints the help and the version', async () => {
  const help = await grade('--help');
  expect(help).toMatchObject({ code: 0, err: '' });
  expect(help.out).toMatch(/^Start here:\n(?: {2}npx grade .*\n){4}\nLearning:[^]*Examples:/);
  const listed = help.out.split('Positionals:')[0]?.match(/(?<=^ {2}npx grade )\w+/gm);
  expect(listed?.toSorted()).toEqual(commandWords.toSorted());
  expect((await grade('--version')).out).toMatch(/^\d+\.\d+\.\d+\n$/);
});

test('wraps the help, but none of its commands', async () => {
  const { out } = await grade('class', '--help');
  expect(out).toContain('\n  npx grade class submissions --out results --only ada --mark 15 --reason "Oral exam"\n');
  const wide = (await grade('node', '--help')).out.split('\n').filter((line) => line.length > 100);
  expect(wide).toEqual([expect.stringMatching(/^ {2}\.\/maelstrom test .* node task-10$/)]);
});

test('grades the task after a word such as `test`, and then that task by default', async () => {
  expect((await grade('run', 'test', '2')).out).toMatch(/^task-02 /);
  expect(JSON.parse((await grade('check', '--json')).out)).toMatchObject({ tasks: [{ task: 'task-02-bad' }] });
  expect((await grade('solution')).err).toContain('No solution is available for task-02-bad');
  expect((await grade('status')).out).toBe((await grade()).out);
});

test('Ctrl-C prints and saves the partial results', async () => {
  const child = start(['1', '4', '--format', 'prairielearn', '--out', '.grade/slow.json']);
  const outcome = finish(child);
  await expect.poll(() => existsSync(marker), { timeout: 30_000 }).toBe(true);
  expect(readDocument('slow.json')).toMatchObject({
    gradable: false,
    message: expect.stringContaining('The grader stopped before it finished') as string,
  });
  child.kill('SIGINT');
  const { code, out } = await outcome;
  expect(code).toBe(130);
  expect(out).toMatch(/task-01 .* 1 of 1 test/);
  expect(out).toContain('e (not run)');
  expect(out).toContain('Interrupted');
  expect(readDocument('slow.json')).toMatchObject({
    gradable: false,
    message: expect.stringContaining('Grading was interrupted') as string,
  });
});

test('leaves no Gradescope file until there is a grade', async () => {
  rmSync(marker);
  const file = join(book.root, '.grade/gradescope.json');
  const args = ['--format', 'gradescope', '--out', file];
  expect((await grade('1', ...args)).code).toBe(0);
  expect(existsSync(file)).toBe(true);
  const child = start(['4', ...args]);
  const outcome = finish(child);
  await expect.poll(() => existsSync(marker), { timeout: 30_000 }).toBe(true);
  expect(existsSync(file)).toBe(false);
  child.kill('SIGINT');
  expect((await outcome).code).toBe(130);
  expect(existsSync(file)).toBe(false);
});

test('exits with 0 when stdout is closed early', async () => {
  const child = start(['--help']);
  child.stdout?.destroy();
  const code = new Promise((resolve) => child.once('close', resolve));
  expect(await code).toBe(0);
});
