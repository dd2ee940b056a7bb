import { spawnSync } from 'node:child_process';
import type { Step } from './run-steps.ts';
import { findSnapshotTests, type SnapshotStep } from './snapshot-tests.ts';
import { updateStarters } from './update-starters.ts';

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
