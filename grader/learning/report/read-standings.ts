import { hasGrade } from '../progress/merge-progress.ts';
import { taskStatuses, type TaskStatus } from '../progress/task-status.ts';
import type { StandingSummary } from './views/standing.ts';
import type { Progress, Task } from '../../grading/results/model.ts';
import { readCachedStanding } from './standing-cache.ts';

/** Returns where the learner stands in each task that is graded but unsolved, by task id. */
export async function readStandings(
  root: string,
  tasks: readonly Task[],
  progress: Progress,
): Promise<ReadonlyMap<string, StandingSummary>> {
  const unsolved = taskStatuses(tasks, progress).filter(({ task, isDone }) => !isDone && hasGrade(progress[task.id]));
  const entries = unsolved.map(async (status) => {
    const { id } = status.task;
    return [id, (await readCachedStanding(root, id, progress[id])) ?? (await readFromResult(root, status))] as const;
  });
  return new Map(await Promise.all(entries));
}

async function readFromResult(root: string, status: TaskStatus): Promise<StandingSummary> {
  const [{ readLastResults }, { currentResult, standingOf }] = await Promise.all([
    import('../progress/last-run.ts'),
    import('./views/standing.ts'),
  ]);
  return standingOf(status, currentResult(status, await readLastResults(root, [status.task])));
}
