import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { fixtureWorkbook } from '../../testing/workbook.ts';
import { gradeIn } from '../../testing/cli/grade-in.ts';

/** The slow task creates this file once its test is running. */
const marker = join(scratchFolder(), 'running');
const book = fixtureWorkbook([
  {
    id: 'task-01-good',
    testNames: ['a'],
    suite: `test('a', async () => { await submission(); });`,
    submission: 'export const part = 1;',
  },
  {
    id: 'task-02-slow',
    testNames: ['b'],
    suite: `import { writeFileSync } from 'node:fs'; test('b', () => { writeFileSync(${JSON.stringify(marker)}, ''); for (;;); });`,
    submission: 'export const part = 1;',
  },
]);
// `class merge` fingerprints the grader's sources.
symlinkSync(join(import.meta.dirname, '../..'), join(book.root, 'grader'), 'junction');
for (const folder of ['templates/report', 'solutions/task-01-good', 'solutions/task-02-slow'])
  book.write(`${folder}/README.md`, '');
const { start, finish } = gradeIn(book);

const DISK_BYTES = 64 * 1024;

/**
 * Runs a shell script with a small tmpfs mounted on `folder` and returns its output. Returns null if bwrap is
 * unavailable.
 */
function onSmallDisk(folder: string, script: string, ...args: string[]): string | null {
  mkdirSync(folder, { recursive: true });
  const disk = ['--dev-bind', '/', '/', '--size', String(DISK_BYTES), '--tmpfs', folder, '--chdir', book.root];
  try {
    execFileSync('bwrap', [...disk, 'true'], { stdio: 'ignore' });
  } catch (error) {
    if (process.env['CI'] && process.platform === 'linux') throw error;
    return null;
  }
  return execFileSync('bwrap', [...disk, 'sh', '-c', `{ ${script}; } 2>&1`, 'sh', ...args], { encoding: 'utf8' });
}

const FILL_DISK = 'head -c 1000000 /dev/zero > "$1/rest" 2>/dev/null';

test('grades a task on a full disk and leaves the saved progress intact', (context) => {
  const folder = join(book.root, '.grade');
  const script = `"$2" grade.mjs 1 >/dev/null; cp "$1/progress.json" "$3"; ${FILL_DISK}; "$2" grade.mjs 1; cmp "$1/progress.json" "$3" && echo "as it was"`;
  const output = onSmallDisk(folder, script, folder, process.execPath, join(scratchFolder(), 'before'));
  if (output === null) return context.skip();
  expect(output).toContain('✓ Solved.');
  expect(output).toMatch(/Progress was not saved: the disk is full/);
  expect(output).toContain('as it was');
});

test('leaves no partial class result on a full disk', (context) => {
  const part = scratchFolder();
  const settings = {
    format: 'the-consensus/class',
    version: 1,
    firstSeed: 7,
    seeds: null,
    tasks: ['task-01-good'],
    shard: null,
    submissions: ['ada'],
    refused: [],
  };
  mkdirSync(join(part, 'results'));
  writeFileSync(join(part, 'class.json'), JSON.stringify(settings));
  writeFileSync(
    join(part, 'results/ada.json'),
    JSON.stringify({ version: 1, id: 'ada', problem: 'x'.repeat(2 * DISK_BYTES), ignored: [], tasks: [] }),
  );
  const out = join(scratchFolder(), 'out');
  const output = onSmallDisk(
    out,
    '"$2" grade.mjs class merge "$3" --out "$1"; echo "code $?"; ls "$1" "$1/results"',
    out,
    process.execPath,
    part,
  );
  if (output === null) return context.skip();
  expect(output).toMatch(/ada\.json can't be written \(ENOSPC\)\. What was written before is complete/);
  expect(output).toContain('code 3');
  expect(output).not.toContain('ada.json\n');
});

test.skipIf(process.platform === 'win32')(
  'a second Ctrl-C exits immediately and leaves no process behind',
  async () => {
    const child = start(['2']);
    const outcome = finish(child);
    await expect.poll(() => existsSync(marker), { timeout: 30_000 }).toBe(true);
    child.kill('SIGINT');
    child.kill('SIGINT');
    expect((await outcome).code).toBe(130);
    const remainingProcesses = (): string =>
      execFileSync('ps', ['-eo', 'args'], { encoding: 'utf8' })
        .split('\n')
        .filter((line) => line.includes(join(book.root, 'bundle')))
        .join('\n');
    await expect.poll(remainingProcesses, { timeout: 10_000 }).toBe('');
  },
);

test.runIf(process.platform === 'linux')('prints no control codes when TERM=dumb', () => {
  const env = { ...process.env, TERM: 'dumb', NO_COLOR: '', FORCE_COLOR: '', COLUMNS: '' };
  // `script` runs the command in a pseudo-terminal.
  const output = execFileSync('script', ['-qec', `"${process.execPath}" grade.mjs 1`, '/dev/null'], {
    cwd: book.root,
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  expect(output).toContain('✓ Solved.');
  expect(output.replaceAll('\r\n', '\n')).not.toMatch(/[\r\u0000-\u0009\u000b-\u001f]/);
});
