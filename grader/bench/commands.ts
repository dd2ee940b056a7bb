import { spawn } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { applyMutant } from '../authoring/mutant.ts';
import { readMutants } from '../authoring/variants.ts';
import { residentMb } from '../isolate/process-stats.ts';
import { discover } from '../workbook/discover.ts';
import { referenceIn } from '../workbook/reference-in.ts';

/*
 * Measures the cold-start time and peak total memory of commands in a solved workbook, relative to `vitest run` with
 * one empty test. Run from the workbook root:
 *   npx esbuild grader/bench/commands.ts --bundle --platform=node --format=esm --packages=external --outfile=node_modules/.cache/commands.mjs
 *   node node_modules/.cache/commands.mjs
 */

const ROUNDS = 3;
const POLL_MS = 50;
const repository = process.cwd();

/** Copies the workbook and fills in every task with its reference solution. */
async function solvedWorkbook(): Promise<string> {
  const root = mkdtempSync(join(realpathSync(tmpdir()), 'commands-bench-'));
  for (const name of ['grader', 'solutions', 'tasks', 'templates', 'package.json', 'tsconfig.json'])
    cpSync(join(repository, name), join(root, name), { recursive: true });
  symlinkSync(join(repository, 'node_modules'), join(root, 'node_modules'));
  for (const { id, submission } of (await discover(root)).tasks) cpSync(referenceIn(repository, id) ?? '', submission);
  mkdirSync(join(root, 'bare'));
  writeFileSync(join(root, 'bare', 'empty.test.mjs'), "import { test } from 'vitest';\ntest('nothing', () => {});\n");
  return root;
}

/** Creates a solved workbook in which one task has a deliberate bug: the first mutant of its reference solution. */
async function workbookWithMistake(id: string): Promise<string> {
  const task = (await discover(repository)).tasks.find((one) => one.id === id);
  const mutant = (await readMutants(repository, id))?.find(({ design }) => design === undefined);
  const mutated = mutant && (await applyMutant(readFileSync(referenceIn(repository, id) ?? '', 'utf8'), mutant));
  if (!task || !mutated || 'problem' in mutated) throw new Error(`No mutant applies to the reference of ${id}.`);
  const root = await solvedWorkbook();
  writeFileSync(join(root, 'tasks', id, task.manifest.file), mutated.code);
  return root;
}

interface Cost {
  readonly ms: number;
  readonly mb: number;
}

interface Command {
  readonly cwd: string;
  readonly file: string;
  readonly args: readonly string[];
  /** Expected exit code; defaults to 0. */
  readonly exitCode?: number;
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

const mistaken = await workbookWithMistake('task-03-commitment');
const solved = await solvedWorkbook();
try {
  const commands: Readonly<Record<string, Command>> = {
    'vitest run, one empty test': {
      cwd: join(solved, 'bare'),
      file: join(repository, 'node_modules/vitest/vitest.mjs'),
      args: ['run', '--root', '.'],
    },
    grade: gradeCommand(solved),
    'grade task-01': gradeCommand(solved, 'task-01'),
    'grade task-03': gradeCommand(solved, 'task-03'),
    'grade task-03, a mistake': { ...gradeCommand(mistaken, 'task-03'), exitCode: 1 },
    'grade task-03 --isolated': gradeCommand(solved, 'task-03', '--isolated', '--unsafe'),
    'grade task-10': gradeCommand(solved, 'task-10'),
    'grade 1 2 ... 10': gradeCommand(solved, ...Array.from({ length: 10 }, (_, i) => String(i + 1))),
    'grade all': gradeCommand(solved, 'all'),
  };
  // The first start compiles the grader.
  for (const root of [solved, mistaken]) await measureCommand(gradeCommand(root));
  let baselineMs = NaN;
  for (const [name, command] of Object.entries(commands)) {
    const costs: Cost[] = [];
    for (let round = 0; round < ROUNDS; round++) costs.push(await measureCommand(command));
    const ms = Math.min(...costs.map((cost) => cost.ms));
    if (Number.isNaN(baselineMs)) baselineMs = ms;
    console.log(
      `${name.padEnd(28)} ${(ms / 1000).toFixed(2).padStart(7)} s   ratio ${(ms / baselineMs).toFixed(2).padStart(6)}   ${Math.max(
        ...costs.map(({ mb }) => mb),
      )
        .toFixed(0)
        .padStart(5)} MB`,
    );
  }
} finally {
  for (const root of [solved, mistaken]) rmSync(root, { recursive: true, force: true });
}
