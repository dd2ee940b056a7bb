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
  rmSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { residentMb } from '../../grading/isolate/process-stats.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';

const POLL_MS = 50;
const repository = process.cwd();

/** Copies the workbook and fills in every task with its reference solution. */
async function solvedWorkbook(): Promise<string> {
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

function measureCommand({ cwd, file, args, exitCode = 0 }: Command): Promise<Cost> {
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

function gradeCommand(cwd: string, ...args: readonly string[]): Command {
  return { cwd, file: join(cwd, 'grader/bin/grade.js'), args };
}

/** The baseline: `vitest run` with one empty test. */
function bareVitest(solved: string): Command {
  return {
    cwd: join(solved, 'bare'),
    file: join(repository, 'node_modules/vitest/vitest.mjs'),
    args: ['run', '--root', '.'],
  };
}

const ROUNDS = 3;

/** Deliberate bugs, each an edit of a reference solution. */
const BUGS = {
  'a mistake': ['task-03-commitment', 'termAt(quorumIndex) !== currentTerm', 'false'],
  'an endless loop': [
    'task-03-commitment',
    'const quorumIndex = quorumMatch(view);',
    'const quorumIndex = quorumMatch(view);\n  while (termAt(quorumIndex) !== currentTerm);',
  ],
  'a retry storm': ['task-11-paxos-prepare', 'RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', '1'],
} as const;

/** Returns a command that grades a task of the solved workbook with one of `BUGS`. */
async function gradeBug(root: string, name: keyof typeof BUGS): Promise<Command> {
  const [id, find, replace] = BUGS[name];
  const path = (await discover(root)).tasks.find((task) => task.id === id)?.submission ?? '';
  const reference = readFileSync(path, 'utf8');
  if (!reference.includes(find)) throw new Error(`The edit for ${name} does not apply to the reference of ${id}.`);
  return {
    ...gradeCommand(root, id, '--no-cache'),
    exitCode: 1,
    edit: { path, code: reference.replace(find, replace) },
  };
}

async function listCommands(solved: string): Promise<Readonly<Record<string, Command>>> {
  const grade = (...args: readonly string[]): Command => gradeCommand(solved, ...args, '--no-cache');
  return {
    'vitest run, one empty test': bareVitest(solved),
    'grade task-03': grade('task-03'),
    'grade task-03, a mistake': await gradeBug(solved, 'a mistake'),
    'grade task-03, endless loop': await gradeBug(solved, 'an endless loop'),
    'grade task-03 --isolated': grade('task-03', '--isolated', '--unsafe'),
    'grade task-11, retry storm': await gradeBug(solved, 'a retry storm'),
    'grade task-10': grade('task-10'),
    'grade all': grade('all'),
  };
}

/** Returns the shortest time and the largest memory of several rounds. */
async function measureRounds(command: Command): Promise<Cost> {
  const { edit } = command;
  const original = edit ? readFileSync(edit.path, 'utf8') : '';
  if (edit) writeFileSync(edit.path, edit.code);
  const costs: Cost[] = [];
  for (let round = 0; round < ROUNDS; round++) costs.push(await measureCommand(command));
  if (edit) writeFileSync(edit.path, original);
  return { ms: Math.min(...costs.map(({ ms }) => ms)), mb: Math.max(...costs.map(({ mb }) => mb)) };
}

/** Prints the wall time and peak memory of commands in a solved workbook, and each time's ratio to the first. */
export async function printCommandCosts(): Promise<void> {
  const solved = await solvedWorkbook();
  try {
    // The first start compiles the grader.
    await measureCommand(gradeCommand(solved));
    let baselineMs: number | undefined;
    for (const [name, command] of Object.entries(await listCommands(solved))) {
      const { ms, mb } = await measureRounds(command);
      baselineMs ??= ms;
      const cells = [`${(ms / 1000).toFixed(1)} s`, `${(ms / baselineMs).toFixed(1)} ×`, `${mb.toFixed(0)} MB`];
      console.log(name.padEnd(28), ...cells.map((cell) => cell.padStart(9)));
    }
  } finally {
    rmSync(solved, { recursive: true, force: true });
  }
}
