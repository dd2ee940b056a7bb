// Removes the puzzles' stored solutions that no longer work, so that `grade dev puzzles` searches for new ones.
// Its arguments are the ids of tasks. Without any, it checks all.
import { loadMutant } from '../../teaching/authoring/load-mutant.ts';
import { offeredSteps } from '../../teaching/authoring/manual-schedule.ts';
import {
  readPlannedPuzzles,
  readPuzzleSolutions,
  writePuzzleSolutions,
  type PlannedPuzzle,
} from '../../teaching/authoring/puzzles.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import { initialSchedule, openManualRun } from '../../harness/protocol/manual-run.ts';
import { discover } from '../../grading/workbook/discover.ts';
import type { PuzzleSolution } from '../../grading/workbook/puzzle.ts';

const root = process.cwd();
const ids = process.argv.slice(2);

/** Whether a player can take every step, and the last one is the first to violate the puzzle's rule. */
async function isValid(part: string, { plan, code }: PlannedPuzzle, { schedule }: PuzzleSolution): Promise<boolean> {
  const manualRun = await openManualRun(part, await loadMutant(root, part, code), { checkers: [plan.breaks] });
  try {
    const start = initialSchedule(part);
    await manualRun.play(start);
    for (const step of schedule.slice(start.length)) {
      if (manualRun.run.broken || !offeredSteps(manualRun).some((next) => isEqual(next.step, step))) return false;
      await manualRun.play([step]);
    }
    return manualRun.run.broken !== undefined;
  } finally {
    manualRun.close();
  }
}

for (const { id, manifest } of (await discover(root)).tasks) {
  if (ids.length > 0 && !ids.includes(id)) continue;
  const planned = await readPlannedPuzzles(root, id);
  const stored = await readPuzzleSolutions(root, id);
  const valid: Record<string, PuzzleSolution> = {};
  for (const puzzle of planned) {
    const { name } = puzzle.plan;
    const solution = stored[name];
    if (!solution) continue;
    if (await isValid(manifest.part, puzzle, solution)) valid[name] = solution;
    else console.log(`${id}: the stored solution of ${name} no longer works.`);
  }
  if (Object.keys(valid).length < Object.keys(stored).length) await writePuzzleSolutions(root, id, valid);
}
