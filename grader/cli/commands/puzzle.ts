import { randomInt } from 'node:crypto';
import { playableTasks } from '../../harness/protocol/known.ts';
import type { Task } from '../../results/model.ts';
import { nearest } from '../../harness/kernel/nearest.ts';
import type { Puzzle } from '../../workbook/puzzle.ts';
import { readSolved } from '../../progress/solved-puzzles.ts';
import { readProgress } from '../../progress/progress.ts';
import { puzzleListLines } from '../../report/terminal/puzzle-lines.ts';
import { shortId } from '../../workbook/task-id.ts';
import { standingsOf } from '../../progress/task-standing.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';
import '../../protocols/index.ts';

const LIST = 'Run `npx grade play --list` to list the puzzles.';

/** One that isn't solved yet, of the task or of all that are solved; a sentence where none is left. */
export async function drawnPuzzle({ root, loadTasks }: Session, task: Task | undefined): Promise<Puzzle | string> {
  const all = await puzzlesOf(root, task);
  if (all.length === 0)
    throw new UsageError(task ? `${shortId(task.id)} has no puzzle. ${LIST}` : 'This workbook has no puzzles.');
  const solvedIn = await readSolved(root);
  const isOpen = (puzzle: Puzzle): boolean => solvedIn(puzzle) === undefined;
  if (task) return drawn(all.filter(isOpen)) ?? `You have solved every puzzle of ${shortId(task.id)}. ${LIST}`;
  const [{ tasks }, progress] = await Promise.all([loadTasks(), readProgress(root)]);
  const done = new Set(
    standingsOf(tasks, progress)
      .filter(({ isDone }) => isDone)
      .map((standing) => standing.task.id),
  );
  const fitting = all.filter((puzzle) => done.has(puzzle.task));
  if (fitting.length === 0)
    return `You have not solved a task that has puzzles yet. To try one anyway: npx grade play ${shortId(all[0]?.task ?? '')} --puzzle`;
  return drawn(fitting.filter(isOpen)) ?? `You have solved every puzzle for your completed tasks. ${LIST}`;
}

export async function puzzleNamed({ root }: Session, name: string, task: Task | undefined): Promise<Puzzle> {
  const puzzles = await puzzlesOf(root, task);
  const found = puzzles.find((puzzle) => puzzle.name === name);
  if (found) return found;
  const meant = nearest(
    name,
    puzzles.map((puzzle) => puzzle.name),
  );
  throw new UsageError(
    `${task ? shortId(task.id) : 'This workbook'} has no puzzle \`${name}\`. ${meant === null ? LIST : `Did you mean \`${meant}\`?`}`,
  );
}

function drawn(puzzles: readonly Puzzle[]): Puzzle | undefined {
  return puzzles.length === 0 ? undefined : puzzles[randomInt(puzzles.length)];
}

export async function listPuzzles({ root, terminal }: Session, task: Task | undefined): Promise<void> {
  terminal.print(puzzleListLines(await puzzlesOf(root, task), await readSolved(root), reportOptions(root, terminal)));
}

async function puzzlesOf(root: string, task: Task | undefined): Promise<readonly Puzzle[]> {
  // With the compiler, which no other command should wait for.
  const { puzzlesIn } = await import('../../authoring/puzzles.ts');
  return puzzlesIn(root, task ? [task.id] : playableTasks());
}
