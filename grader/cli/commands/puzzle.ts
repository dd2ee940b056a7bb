import { randomInt } from 'node:crypto';
import { playableTasks } from '../../harness/protocol/registry.ts';
import type { Task } from '../../results/model.ts';
import { nearest } from '../../harness/kernel/nearest.ts';
import type { Puzzle } from '../../workbook/puzzle.ts';
import { readSolved } from '../../progress/solved-puzzles.ts';
import { readProgress } from '../../progress/progress.ts';
import { puzzleListLines } from '../../report/terminal/puzzle-lines.ts';
import { compareTaskIds, shortId } from '../../workbook/task-id.ts';
import { taskStatuses } from '../../progress/task-status.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';
import '../../protocols/index.ts';

const LIST_HINT = 'Run `npx grade play --list` to list the puzzles.';

/**
 * Picks a random unsolved puzzle (a buggy cluster that the player must drive into a violation) from `task`, or by
 * default from the solved tasks. Returns a message if none is left.
 */
export async function pickUnsolvedPuzzle(
  { root, loadTasks }: Session,
  task: Task | undefined,
): Promise<Puzzle | string> {
  const all = await puzzlesOf(root, task);
  if (all.length === 0)
    throw new UsageError(task ? `${shortId(task.id)} has no puzzle. ${LIST_HINT}` : 'This workbook has no puzzles.');
  const bestStepCountOf = await readSolved(root);
  const isUnsolved = (puzzle: Puzzle): boolean => bestStepCountOf(puzzle) === undefined;
  if (task)
    return pickRandom(all.filter(isUnsolved)) ?? `You have solved every puzzle of ${shortId(task.id)}. ${LIST_HINT}`;
  const [{ tasks }, progress] = await Promise.all([loadTasks(), readProgress(root)]);
  const done = new Set(
    taskStatuses(tasks, progress)
      .filter(({ best, max }) => best === max)
      .map((status) => status.task.id),
  );
  const eligible = all.filter((puzzle) => done.has(puzzle.task));
  if (eligible.length === 0)
    return `You have not solved a task that has puzzles yet. To try one anyway: npx grade play ${shortId(all[0]?.task ?? '')} --puzzle`;
  return (
    pickRandom(eligible.filter(isUnsolved)) ?? `You have solved every puzzle for your completed tasks. ${LIST_HINT}`
  );
}

export async function requirePuzzle({ root }: Session, name: string, task: Task | undefined): Promise<Puzzle> {
  const puzzles = await puzzlesOf(root, task);
  const found = puzzles.find((puzzle) => puzzle.name === name);
  if (found) return found;
  const suggestion = nearest(
    name,
    puzzles.map((puzzle) => puzzle.name),
  );
  throw new UsageError(
    `${task ? shortId(task.id) : 'This workbook'} has no puzzle \`${name}\`. ${suggestion === null ? LIST_HINT : `Did you mean \`${suggestion}\`?`}`,
  );
}

function pickRandom(puzzles: readonly Puzzle[]): Puzzle | undefined {
  return puzzles.length === 0 ? undefined : puzzles[randomInt(puzzles.length)];
}

export async function listPuzzles({ root, terminal }: Session, task: Task | undefined): Promise<void> {
  terminal.print(puzzleListLines(await puzzlesOf(root, task), await readSolved(root), reportOptions(root, terminal)));
}

async function puzzlesOf(root: string, task: Task | undefined): Promise<readonly Puzzle[]> {
  // Imported on demand because it loads the compiler.
  const { loadPuzzles } = await import('../../authoring/puzzles.ts');
  return loadPuzzles(root, task ? [task.id] : playableTasks().toSorted(compareTaskIds));
}
