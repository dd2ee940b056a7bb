// Downloads pnpm, Yarn, Bun and the workbook's packages from the registry that npm is configured with.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { installPackageManagers, type RunCommand } from '../testing/package-managers.ts';
import { scratchFolder } from '../testing/scratch.ts';
import { isFullRun } from '../testing/sample.ts';

const repository = join(import.meta.dirname, '../..');
const SUBMISSION = 'task-03-commitment/commitment.ts';
const GRADE_COMMANDS = {
  yarn: ['yarn grade', 'yarn exec grade'],
  pnpm: ['pnpm grade', 'pnpm exec grade'],
  bun: ['bun run grade', 'bunx grade'],
};
const MARKER = "This is the workbook's own grader.";

/** Grading task 3 reads none of these thousands of files. */
const UNNEEDED = /^grader\/(tools\/|.*\.test\.ts$|.*\/golden\/)|^tasks\/(task-(?!03)|electives\/|figures\/)/;

const sources = { 'clone': scratchFolder(), 'hand-out': scratchFolder() };
let run: RunCommand;

function git(cwd: string, ...args: string[]): string {
  return execFileSync('git', args, { cwd, encoding: 'utf8' });
}

/** Copies what a clone would have once the present changes are committed. */
function copyRepository(folder: string): void {
  const paths = git(repository, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0');
  for (const path of paths)
    if (path !== '' && !UNNEEDED.test(path) && existsSync(join(repository, path)))
      cpSync(join(repository, path), join(folder, path));
}

/** Replaces the file, so that a hard link to it keeps the old text. */
function markGrader(book: string): void {
  const file = join(book, 'grader/apps/cli/cli.ts');
  const text = readFileSync(file, 'utf8');
  rmSync(file);
  writeFileSync(file, `${text}console.error(${JSON.stringify(MARKER)});\n`);
}

async function outputOf(command: string, cwd: string): Promise<string> {
  const { succeeded, output } = await run(command, cwd);
  expect(succeeded, `\`${command}\` failed:\n${output}`).toBe(true);
  return output;
}

beforeAll(async () => {
  const installing = installPackageManagers();
  copyRepository(sources.clone);
  const handOut = ['grader/bin/grade.js', 'handout', sources['hand-out'], '--tasks', '3'];
  execFileSync(process.execPath, handOut, { cwd: repository });
  for (const folder of Object.values(sources)) {
    cpSync(join(repository, 'solutions', SUBMISSION), join(folder, 'tasks', SUBMISSION));
    git(folder, 'init', '--quiet');
    git(folder, 'add', '--all');
  }
  run = await installing;
});

// Yarn takes longest, so it starts first. Only Bun reads npm's lock file, which is missing after `grade init`.
const ONE_CASE_PER_MANAGER = [
  { manager: 'yarn', source: 'hand-out', hasLockFile: true },
  { manager: 'pnpm', source: 'clone', hasLockFile: true },
  { manager: 'bun', source: 'clone', hasLockFile: true },
] as const;
const FURTHER_CASES = [
  { manager: 'yarn', source: 'clone', hasLockFile: true },
  { manager: 'pnpm', source: 'hand-out', hasLockFile: true },
  { manager: 'bun', source: 'hand-out', hasLockFile: true },
  { manager: 'bun', source: 'hand-out', hasLockFile: false },
] as const;

/** Yarn gives up when the registry drops a connection. Any other failure is final. */
const retry = { count: 2, delay: 5000, condition: /ERR_SOCKET_CLOSED|ECONNRESET|ETIMEDOUT/ };

test.concurrent.each([...ONE_CASE_PER_MANAGER, ...(isFullRun ? FURTHER_CASES : [])])(
  '$manager installs a $source and runs its own grader (lock file: $hasLockFile)',
  { retry },
  async ({ manager, source, hasLockFile }) => {
    const book = scratchFolder('my book ');
    await cp(sources[source], book, { recursive: true });
    if (!hasLockFile) git(book, 'rm', '--force', 'package-lock.json');
    await outputOf(`${manager} install`, book);
    expect(git(book, 'ls-files', '--modified', '--others', '--exclude-standard')).toBe('');
    // Without this file, `bunx` would download and run an unrelated package.
    expect(existsSync(join(book, 'node_modules/.bin/grade'))).toBe(true);
    markGrader(book);
    for (const command of GRADE_COMMANDS[manager]) {
      const output = await outputOf(`${command} task-03 --seeds 1`, book);
      expect(output).toContain(MARKER);
      expect(output).toMatch(/20 ?(\/|of) ?20/);
    }
    // Removing thousands of files is slow, so it overlaps with the other tests.
    await rm(join(book, 'node_modules'), { recursive: true });
  },
);
