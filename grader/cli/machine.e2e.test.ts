import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { fixtureWorkbook } from '../testing/workbook.ts';
import { gradeIn } from './testing/grade-in.ts';

/** The machine's own mischief: a full disk, and somebody who can't wait. */
const marker = join(scratchFolder(), 'running');
const book = fixtureWorkbook([
  {
    id: 'task-01-good',
    lists: ['a'],
    suite: `test('a', async () => { await submission(); });`,
    submission: 'export const part = 1;',
  },
  {
    id: 'task-02-slow',
    lists: ['b'],
    suite: `import { writeFileSync } from 'node:fs'; test('b', () => { writeFileSync(${JSON.stringify(marker)}, ''); for (;;); });`,
    submission: 'export const part = 1;',
  },
]);
const { start, finish } = gradeIn(book);

const DISK_BYTES = 64 * 1024;

/** Runs a shell's commands where this folder is a small disk of its own; null where the system doesn't let us. */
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

const FILL = 'head -c 1000000 /dev/zero > "$1/rest" 2>/dev/null';

test('on a full disk a task is graded all the same, and what was saved before is whole', (context) => {
  const folder = join(book.root, '.grade');
  const script = `"$2" grade.mjs 1 >/dev/null; cp "$1/progress.json" "$3"; ${FILL}; "$2" grade.mjs 1; cmp "$1/progress.json" "$3" && echo "as it was"`;
  const said = onSmallDisk(folder, script, folder, process.execPath, join(scratchFolder(), 'before'));
  if (said === null) return context.skip();
  expect(said).toContain('✓ Solved.');
  expect(said).toMatch(/Progress was not saved: the disk is full/);
  expect(said).toContain('as it was');
});

test('on a full disk the results of a class are not written by halves', (context) => {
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
  const said = onSmallDisk(
    out,
    '"$2" grade.mjs class merge "$3" --out "$1"; echo "code $?"; ls "$1" "$1/results"',
    out,
    process.execPath,
    part,
  );
  if (said === null) return context.skip();
  expect(said).toMatch(/ada\.json can't be written \(ENOSPC\)\. What was written before is complete/);
  expect(said).toContain('code 3');
  expect(said).not.toContain('ada.json\n');
});

test.skipIf(process.platform === 'win32')(
  'who presses Ctrl-C twice is let go at once, and nothing runs on',
  async () => {
    const child = start(['2']);
    const outcome = finish(child);
    await expect.poll(() => existsSync(marker), { timeout: 30_000 }).toBe(true);
    child.kill('SIGINT');
    child.kill('SIGINT');
    expect((await outcome).code).toBe(130);
    const left = (): string =>
      execFileSync('ps', ['-eo', 'args'], { encoding: 'utf8' })
        .split('\n')
        .filter((line) => line.includes(join(book.root, 'bundle')))
        .join('\n');
    await expect.poll(left, { timeout: 10_000 }).toBe('');
  },
);

test.runIf(process.platform === 'linux')('on a terminal that can do nothing, nothing is asked of it', () => {
  const env = { ...process.env, TERM: 'dumb', NO_COLOR: '', FORCE_COLOR: '', COLUMNS: '' };
  // `script` gives the command a terminal.
  const said = execFileSync('script', ['-qec', `"${process.execPath}" grade.mjs 1`, '/dev/null'], {
    cwd: book.root,
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  expect(said).toContain('✓ Solved.');
  expect(said.replaceAll('\r\n', '\n')).not.toMatch(/[\r\u0000-\u0009\u000b-\u001f]/);
});
