import { spawnSync } from 'node:child_process';
import { UsageError } from '../../base/usage-error.ts';
import { findSnapshotTests, type SnapshotStep } from './snapshot-tests.ts';
import { updateStarters } from './update-starters.ts';

export interface Step {
  readonly name: string;
  /** What the step rewrites. */
  readonly subject: string;
  /** Throws if the step fails. It may return notes for the summary. */
  readonly run: (root: string) => Promise<readonly string[]> | undefined;
}

export interface StepResults {
  /** Each step's time and notes. */
  readonly summary: readonly string[];
  /** The names of the steps that failed. */
  readonly failed: readonly string[];
}

/** Returns the named steps in the order in which they must run, or all of them if none is named. */
export function selectSteps(steps: readonly Step[], names: readonly string[]): readonly Step[] {
  const unknown = names.find((name) => !steps.some((step) => step.name === name));
  if (unknown === undefined) return names.length === 0 ? steps : steps.filter(({ name }) => names.includes(name));
  const list = steps.map(({ name, subject }) => `  ${name.padEnd(16)}${subject}`);
  throw new UsageError(
    [`There is no step "${unknown}". Name no step to run all, or any of these:`, ...list].join('\n'),
  );
}

/** Runs every step, even after a failure, so that one broken test doesn't hold back the other files. */
export async function runSteps(
  root: string,
  steps: readonly Step[],
  print: (line: string) => void,
): Promise<StepResults> {
  const summary: string[] = [];
  const failed: string[] = [];
  for (const { name, subject, run } of steps) {
    print(`Updating ${subject} (step ${name})`);
    const startedAt = performance.now();
    let notes: readonly string[];
    try {
      notes = (await run(root)) ?? [];
    } catch (error) {
      failed.push(name);
      notes = [`Failed: ${(error as Error).message}`];
    }
    const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
    summary.push(`${name.padEnd(16)}${seconds.padStart(6)} s`, ...notes.map((note) => `  ${note}`));
  }
  return { summary, failed };
}

const GRADE = 'grader/bin/grade.js';
const VITEST = 'node_modules/vitest/vitest.mjs';

const isSlow = (path: string): boolean => path.endsWith('.slow.test.ts');

/** A step reads only what earlier steps write, so one run is enough. */
export const STEPS: readonly Step[] = [
  snapshotStep('contracts', 'contracts.generated.ts'),
  { name: 'starters', subject: 'the unedited starters', run: updateStarters },
  { name: 'outcomes', subject: "the checkpoints' outcomes", run: (root) => runNode(root, [GRADE, 'dev', 'outcomes']) },
  {
    name: 'mutants',
    subject: "the mutants' outcomes",
    run: (root) => runNode(root, [GRADE, 'dev', 'outcomes', '--mutants']),
  },
  { name: 'puzzles', subject: 'missing and invalid solutions of puzzles', run: updatePuzzles },
  snapshotStep('quiz', "the quiz's code changes and runs"),
  snapshotStep('figures', "the lessons' figures and run files"),
  snapshotStep('gallery', "the gallery's graded results and screens"),
  snapshotStep('screens', "the gallery's and README.md's screens, without grading"),
  snapshotStep('snapshots', "the first tier's other snapshots and golden files"),
  snapshotStep('slow-snapshots', "the slow tests' other snapshots"),
];

function snapshotStep(name: SnapshotStep, subject: string): Step {
  return { name, subject, run: (root) => updateSnapshots(root, findSnapshotTests(root, name)) };
}

function updateSnapshots(root: string, tests: readonly string[]): undefined {
  if (tests.length === 0)
    throw new Error('No test with snapshots was found. Correct grader/tools/update/snapshot-tests.ts.');
  const [slow, fast] = [tests.filter(isSlow), tests.filter((path) => !isSlow(path))];
  try {
    // `--update` comes last, because it would take a path as its value.
    if (fast.length > 0) runNode(root, [VITEST, 'run', '--project', 'fast', ...fast, '--update'], 'Vitest');
    if (slow.length > 0) runNode(root, [VITEST, 'run', '--mode', 'slow', ...slow, '--update'], 'Vitest');
  } finally {
    // Vitest doesn't format the inline snapshots that it writes.
    runNode(root, ['node_modules/oxfmt/bin/oxfmt', ...tests], 'The formatter');
  }
}

/** Both commands start their own process, which loads the code as the earlier steps have left it. */
function updatePuzzles(root: string): undefined {
  runNode(root, ['grader/tools/update/remove-invalid-solutions.ts']);
  runNode(root, [GRADE, 'dev', 'puzzles']);
}

function runNode(root: string, args: readonly string[], name = `\`node ${args.join(' ')}\``): undefined {
  const { status, signal, error } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  if (error) throw error;
  if (status !== 0) throw new Error(`${name} ended with ${signal ?? `exit code ${status}`}. Its output is above.`);
}
