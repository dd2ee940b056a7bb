import { spawn } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { residentMb } from '../../grading/isolate/process-stats.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/reference-in.ts';

const POLL_MS = 50;
const repository = process.cwd();

/** Copies the workbook and fills in every task with its reference solution. */
export async function solvedWorkbook(): Promise<string> {
  const root = mkdtempSync(join(realpathSync(tmpdir()), 'commands-bench-'));
  for (const name of ['grader', 'solutions', 'tasks', 'templates', 'package.json', 'tsconfig.json'])
    cpSync(join(repository, name), join(root, name), { recursive: true });
  symlinkSync(join(repository, 'node_modules'), join(root, 'node_modules'), 'junction');
  for (const { id, submission } of (await discover(root)).tasks) cpSync(referenceIn(repository, id) ?? '', submission);
  mkdirSync(join(root, 'bare'));
  writeFileSync(join(root, 'bare', 'empty.test.mjs'), "import { test } from 'vitest';\ntest('nothing', () => {});\n");
  return root;
}

export interface Cost {
  readonly ms: number;
  readonly mb: number;
}

export interface Command {
  readonly cwd: string;
  readonly file: string;
  readonly args: readonly string[];
  /** Expected exit code; defaults to 0. */
  readonly exitCode?: number;
  /** A file to replace while the command runs. */
  readonly edit?: { readonly path: string; readonly code: string };
}

export function measureCommand({ cwd, file, args, exitCode = 0 }: Command): Promise<Cost> {
  return new Promise((resolve, reject) => {
    const beganAt = performance.now();
    const child = spawn(process.execPath, [file, ...args], { cwd, stdio: 'ignore' });
    let mb = 0;
    const poll = setInterval(() => (mb = Math.max(mb, processTreeMb(child.pid ?? 0))), POLL_MS);
    child.once('error', reject);
    child.once('exit', (code) => {
      clearInterval(poll);
      if (code === exitCode) resolve({ ms: performance.now() - beganAt, mb });
      else reject(new Error(`${basename(file)} ${args.join(' ')} exited with code ${code}.`));
    });
  });
}

/** Returns the resident memory of a process and its descendants, or 0 if /proc can't be read. */
function processTreeMb(pid: number): number {
  try {
    const children = readdirSync(`/proc/${pid}/task`).flatMap((thread) =>
      readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').split(' ').filter(Boolean).map(Number),
    );
    return residentMb(pid) + children.reduce((sum, child) => sum + processTreeMb(child), 0);
  } catch {
    return 0;
  }
}

export function gradeCommand(cwd: string, ...args: readonly string[]): Command {
  return { cwd, file: join(cwd, 'grader/bin/grade.js'), args };
}

/** The baseline: `vitest run` with one empty test. */
export function bareVitest(solved: string): Command {
  return {
    cwd: join(solved, 'bare'),
    file: join(repository, 'node_modules/vitest/vitest.mjs'),
    args: ['run', '--root', '.'],
  };
}
