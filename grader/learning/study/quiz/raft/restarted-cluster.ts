import type { Random } from '../../../../harness/kernel/random.ts';
import { drawUntilFound } from '../sampling.ts';
import { hasConflict, randomRun, type RaftRun } from './model.ts';

/** Longer logs don't fit on a phone. */
const LOG_LENGTH_MAX = 8;

export const RESTARTED_CLUSTER =
  'These are the logs on the disks of a five-server Raft cluster. Each number is the term of an entry. All five servers have just restarted, so there is no leader. No message is in flight.';

/** Generates the logs that `RESTARTED_CLUSTER` introduces. */
export function randomCluster(random: Random): RaftRun {
  return drawUntilFound(() => {
    const run = randomRun(random, 5, random.between(3, 5));
    const fits = run.logs.every(({ length }) => length > 0 && length <= LOG_LENGTH_MAX);
    return fits && hasConflict(run.logs) ? run : undefined;
  });
}
