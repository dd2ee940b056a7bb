// Runs one rotation of the second tier for `.ci/run`. With `--list`, it only prints what it would run and leave out.
import { ROTATION, STRIDE } from '../../testing/sample.ts';
import { recentlyChanged } from './changed-files.ts';
import { runSelection } from './run-selection.ts';
import { selectRotation } from './select-tests.ts';
import { readTestInventory } from './test-inventory.ts';

function printShare(noun: string, all: readonly string[], selected: readonly string[]): void {
  const omitted = all.filter((one) => !selected.includes(one));
  console.log([`${noun} in this rotation (${selected.length}):`, ...selected].join('\n  '));
  console.log([`${noun} left out (${omitted.length}):`, ...omitted].join('\n  '));
}

const changed = recentlyChanged();
if (!changed) console.log('Git could not list the recent changes, so the sandbox is assumed to have changed.');
const inventory = await readTestInventory(process.cwd());
const selection = selectRotation(inventory, ROTATION, changed ?? ['grader/isolate/']);

printShare('Tasks', inventory.tasks, selection.tasks);
printShare('Slow files', inventory.secondTier, selection.files);
console.log(`Sampled tests try one case in ${STRIDE}. Tests of the tasks that are left out count as skipped.`);
if (selection.hasAllHostileCases) console.log('All hostile cases run, because the sandbox has changed recently.');
if (!process.argv.includes('--list') && !runSelection(inventory, selection)) process.exitCode = 1;
