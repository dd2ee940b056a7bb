import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileWithParents } from '../../base/system/replace-file.ts';
import type { Progress, Task } from '../../grading/results/model.ts';
import { hasGrade, type Grade } from '../progress/merge-progress.ts';
import { taskStatuses, type TaskStatus } from '../progress/task-status.ts';
import type { StandingSummary } from './views/standing.ts';

// A failing task's result has hundreds of kilobytes. These copies let `npx grade` list the tasks without parsing it.

/** Stores the standing that belongs to a grade. A failed write only makes the list of tasks slower. */
export async function cacheStanding(
  root: string,
  task: string,
  { last, sourceHash }: Grade,
  { state, step, mistake, question }: StandingSummary,
): Promise<void> {
  const json = JSON.stringify({ last, sourceHash, state, step, mistake, question });
  await writeFileWithParents(standingFile(root, task), `${json}\n`).catch(() => undefined);
}

/** Returns undefined if the stored standing is missing or damaged, or belongs to another grade. */
export async function readCachedStanding(
  root: string,
  task: string,
  grade: Grade | undefined,
): Promise<StandingSummary | undefined> {
  try {
    const stored = JSON.parse(await readFile(standingFile(root, task), 'utf8')) as Grade & StandingSummary;
    const texts: readonly unknown[] = [stored.sourceHash, stored.state, stored.step, stored.mistake, stored.question];
    const isCurrent = stored.last === grade?.last && stored.sourceHash === grade.sourceHash;
    return isCurrent && texts.every((text) => typeof text === 'string') ? stored : undefined;
  } catch {
    return undefined;
  }
}

function standingFile(root: string, task: string): string {
  return join(root, '.grade', 'cache', `${task}.json`);
}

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
