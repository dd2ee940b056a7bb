import { isSolved } from '../../results/is-judged.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import type { RunResult } from '../../results/model.ts';
import { afterRun, readProgress } from '../../progress/progress.ts';
import { goalOf } from '../../study/goal.ts';
import { readQuestions } from '../../study/questions.ts';
import { proseLines } from '../../report/terminal/prose-lines.ts';
import { solvedLines } from '../../report/terminal/solved-lines.ts';
import { solvedView } from '../../report/views/solved-view.ts';
import { nextTask, standingsOf } from '../../progress/task-standing.ts';
import type { Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';

/** Below the report of one task: what it is about while nothing is written, and once it is solved, what there is to enjoy and where to go on. */
export async function afterword(
  { root, terminal, loadTasks }: Session,
  { tasks: [result, ...others] }: RunResult,
  hasKeys = false,
): Promise<readonly string[]> {
  if (!result || others.length > 0) return [];
  const isUntouched = result.tests.length > 0 && result.tests.every(isNotWritten);
  if (!isUntouched && !isSolved(result)) return [];
  const options = reportOptions(root, terminal);
  const { tasks } = await loadTasks();
  const task = tasks.find(({ id }) => id === result.task);
  if (!task) return [];
  if (isUntouched) return ['', ...proseLines(await goalOf(task), options)];
  // What is on the screen counts, though it is kept only afterwards.
  const standings = standingsOf(tasks, afterRun(tasks, await readProgress(root), [result]));
  const next = nextTask(standings);
  const goal = next ? await goalOf(next.task) : '';
  return solvedLines(
    solvedView(root, task.id, await readQuestions([task])),
    { standings, next, goal },
    hasKeys,
    options,
  );
}
