import { spawnSync } from 'node:child_process';
import type { Step } from './run-steps.ts';
import { findSnapshotTests } from './snapshot-tests.ts';
import { updateStarters } from './update-starters.ts';

const GRADE = 'grader/bin/grade.js';
const VITEST = 'node_modules/vitest/vitest.mjs';

/** A step that runs the tests with snapshots whose path it accepts, unless an earlier step does. */
interface SnapshotStep extends Omit<Step, 'run'> {
  readonly accepts: (path: string) => boolean;
}

const isSlow = (path: string): boolean => path.endsWith('.slow.test.ts');
const isIn = (folder: string, path: string): boolean => path.startsWith(`grader/quality/${folder}/`);

/** A step reads only what earlier steps write, so one run is enough. */
const PLAN: readonly (Step | SnapshotStep)[] = [
  { name: 'contracts', subject: 'contracts.generated.ts', accepts: (path) => isIn('contracts', path) },
  { name: 'starters', subject: 'the unedited starters', run: updateStarters },
  {
    name: 'outcomes',
    subject: "the checkpoints' outcomes",
    run: (root) => runNode(root, [GRADE, 'dev', 'outcomes']),
  },
  {
    name: 'mutants',
    subject: "the mutants' outcomes",
    run: (root) => runNode(root, [GRADE, 'dev', 'outcomes', '--mutants']),
  },
  { name: 'puzzles', subject: 'missing and invalid solutions of puzzles', run: updatePuzzles },
  { name: 'quiz', subject: "the quiz's code changes and runs", accepts: (path) => isIn('quiz', path) },
  { name: 'figures', subject: "the lessons' figures and run files", accepts: (path) => isIn('lessons', path) },
  {
    name: 'gallery',
    subject: "the gallery's graded results and screens",
    accepts: (path) => isIn('gallery', path) && isSlow(path),
  },
  {
    name: 'screens',
    subject: "the gallery's and README.md's screens, without grading",
    accepts: (path) => isIn('gallery', path),
  },
  { name: 'snapshots', subject: "the first tier's other snapshots and golden files", accepts: (path) => !isSlow(path) },
  { name: 'slow-snapshots', subject: "the slow tests' other snapshots", accepts: isSlow },
];

export const STEPS: readonly Step[] = PLAN.map((step) =>
  'run' in step ? step : { ...step, run: (root) => updateSnapshots(root, testsOf(root, step)) },
);

function testsOf(root: string, step: SnapshotStep): readonly string[] {
  return findSnapshotTests(root).filter((path) => PLAN.find((one) => 'accepts' in one && one.accepts(path)) === step);
}

function updateSnapshots(root: string, tests: readonly string[]): undefined {
  if (tests.length === 0) throw new Error('No test with snapshots was found. Correct grader/quality/update/steps.ts.');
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
  runNode(root, ['grader/quality/run-script.js', 'update/remove-invalid-solutions.ts']);
  runNode(root, [GRADE, 'dev', 'puzzles']);
}

function runNode(root: string, args: readonly string[], name = `\`node ${args.join(' ')}\``): undefined {
  const { status, signal, error } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  if (error) throw error;
  if (status !== 0) throw new Error(`${name} ended with ${signal ?? `exit code ${status}`}. Its output is above.`);
}
