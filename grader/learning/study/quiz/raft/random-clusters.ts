import { shuffled, type Random } from '../../../../harness/kernel/random.ts';
import { drawUntilFound, range } from '../sampling.ts';
import { hasConflict, randomRun, type RaftRun, type Log, type TermScript } from './model.ts';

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

/**
 * Generates a run like Figure 8 of the Raft paper, which random runs rarely are. The last leader copies old entries to a
 * majority, while a rival has entries of a higher term. With `isCommitted`, an entry of its own term follows them.
 */
export function figure8Run(random: Random, isCommitted: boolean): RaftRun {
  const [leader = 0, rival = 0, a = 0, b = 0, c = 0] = shuffled(range(5), random);
  const perhaps = (server: number): readonly number[] => (random.chance(0.5) ? [server] : []);
  const round = (
    entriesMin: number,
    entriesMax: number,
    receivers: readonly number[],
  ): TermScript['rounds'][number] => ({
    entryCount: random.between(entriesMin, entriesMax),
    followers: receivers,
  });
  // Either c lacks a safe entry, or it stores an unsafe one. No fixed number of copies gives the answer in both cases.
  const isBehind = random.chance(0.5);
  const followers = isBehind ? [a, b] : [a, b, c];
  const ownEntries = isCommitted ? 1 : 0;
  const terms: readonly TermScript[] = [
    { leader: a, voters: [b, c], rounds: [round(1, 2, [leader, rival, b, c])] },
    { leader, voters: [a, b], rounds: [round(isBehind ? 1 : 0, 2, [rival, ...followers]), round(1, 2, perhaps(a))] },
    { leader: rival, voters: [b, c], rounds: [round(1, 2, [])] },
    {
      leader,
      voters: [a, b],
      rounds: [round(ownEntries, ownEntries, followers), round(0, 1, perhaps(a))],
    },
  ];
  const logs: Log[] = [];
  for (const [i, term] of terms.entries()) {
    for (const { entryCount, followers } of term.rounds) {
      const log = [...(logs[term.leader] ?? []), ...range(entryCount).map(() => i + 1)];
      for (const server of [term.leader, ...followers]) logs[server] = log;
    }
  }
  return { logs, script: { serverCount: logs.length, terms, firstShownTerm: 1 } };
}
