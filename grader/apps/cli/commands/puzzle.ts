import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { playableTasks } from '../../../protocols/index.ts';
import type { Task } from '../../../grading/results/model.ts';
import { nearest } from '../../../base/text/typos.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import {
  parOf,
  toLearnerPuzzle,
  nextPuzzle,
  orderPuzzles,
  type LearnerPuzzle,
  type Puzzle,
  type PuzzleEntry,
} from '../../../grading/workbook/puzzle.ts';
import { readPractice } from '../../../learning/progress/practice-store.ts';
import { isPuzzleSuggested } from '../../../learning/progress/weak-spots.ts';
import { readSolved } from '../../../learning/progress/solved-puzzles.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { puzzleListLines } from '../../../learning/report/terminal/study/puzzle-lines.ts';
import { compareTaskIds, shortId } from '../../../grading/workbook/task-names.ts';
import { taskStatuses } from '../../../learning/progress/task-status.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';

const LIST_HINT = 'Run `npx grade play --list` to list the puzzles.';

/** Picks the next unsolved puzzle of `task`, or of the whole workbook. Returns a message if none is left. */
export async function pickUnsolvedPuzzle(context: CommandContext, task: Task | undefined): Promise<Puzzle | string> {
  const entries = await orderedPuzzlesOf(context, task);
  if (entries.length === 0)
    throw new UsageError(task ? `${shortId(task.id)} has no puzzle. ${LIST_HINT}` : TEXT.noPuzzles);
  return nextPuzzle(entries) ?? `You have solved every puzzle${task ? ` of ${shortId(task.id)}` : ''}. ${LIST_HINT}`;
}

export async function requirePuzzle({ root }: CommandContext, name: string, task: Task | undefined): Promise<Puzzle> {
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

/** Decides whether the learner may see the code of the puzzle's fix. */
export async function puzzleForLearner({ root }: CommandContext, task: Task, puzzle: Puzzle): Promise<LearnerPuzzle> {
  const isTaskSolved = taskStatuses([task], await readProgress(root)).some(({ best, max }) => best === max);
  // A course that withholds tests or walkthroughs would not want to give the answers away.
  return toLearnerPuzzle(puzzle, { isTaskSolved, allowsReveal: !hasArchive(root) });
}

export async function listPuzzles(context: CommandContext, task: Task | undefined): Promise<void> {
  const { root, terminal } = context;
  terminal.print(puzzleListLines(await orderedPuzzlesOf(context, task), reportOptions(root, terminal)));
}

async function orderedPuzzlesOf(
  { root, loadTasks }: CommandContext,
  task: Task | undefined,
): Promise<readonly PuzzleEntry<Puzzle>[]> {
  const [puzzles, bestSteps, practice] = await Promise.all([
    puzzlesOf(root, task),
    readSolved(root),
    readPractice(root),
  ]);
  // A course may have deleted a task, but kept its solutions for the later tasks.
  const ids = new Set((await loadTasks()).tasks.map(({ id }) => id));
  return orderPuzzles(
    puzzles.filter((puzzle) => ids.has(puzzle.task)).map((puzzle) => ({ ...puzzle, par: parOf(puzzle) })),
    { bestSteps, isSuggested: (puzzle) => isPuzzleSuggested(practice, puzzle) },
  );
}

async function puzzlesOf(root: string, task: Task | undefined): Promise<readonly Puzzle[]> {
  // Imported on demand because it loads the compiler.
  const { loadPuzzles } = await import('../../../teaching/authoring/puzzles.ts');
  return loadPuzzles(root, task ? [task.id] : playableTasks().toSorted(compareTaskIds), { skipsStale: true });
}
