import { readLastResults } from '../../progress/last-run.ts';
import type { TaskStatus } from '../../progress/task-status.ts';
import { currentResult, standingOf, type Standing } from '../../report/views/standing.ts';

/** Returns where the learner stands in each of these tasks, by task id. */
export async function readStandings(
  root: string,
  statuses: readonly TaskStatus[],
): Promise<ReadonlyMap<string, Standing>> {
  const results = await readLastResults(
    root,
    statuses.map(({ task }) => task),
  );
  return new Map(statuses.map((status) => [status.task.id, standingOf(status, currentResult(status, results))]));
}
