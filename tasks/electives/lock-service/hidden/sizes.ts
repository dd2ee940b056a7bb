// The sizes at which abandoned leases must end, although no client sends anything. The replicas start with a log in
// which the first request is retried last.

import { LARGE_COUNTS, lockRules, replicasOf, requireProgress, stepsWithin } from '#harness/suite';
import type { Size, SizeTable } from '#harness/suite';
import type { LockRequest } from '#tasks/electives/lock-service';

// Raft replicates the log and restores it after a crash, so the solution meets no lag and no other shape of log.
const axes = {
  // The solution never sees how many replicas there are, only whether another one must agree with it.
  replicas: [1, 3],
  // Each comes from another client.
  requestsBeforeRetry: LARGE_COUNTS,
  // The leader writes its log once for each expiry, so 1,100 are too slow.
  leases: [1, 10, 130],
} as const;

const TTL_MS = 400;
const STALL_MS = 5000;
const { elect } = stepsWithin(STALL_MS);

const acquire = (client: number, lock: number): LockRequest => ({
  op: 'acquire',
  lock: `lock ${lock}`,
  client: `C${client}`,
  seq: 1,
  ttlMs: TTL_MS,
});

/** The first clients get one lock each, and the others find theirs held. */
function commandsOf({ requestsBeforeRetry, leases }: Size<typeof axes>): readonly LockRequest[] {
  const requests = Array.from({ length: requestsBeforeRetry + 1 }, (_, i) => acquire(i + 1, (i % leases) + 1));
  return [...requests, acquire(1, 1)];
}

export const sizes: SizeTable<typeof axes> = {
  axes,
  checkers: ['LOCK-RESULTS'],
  isPossible: ({ replicas, requestsBeforeRetry, leases }) =>
    leases <= requestsBeforeRetry &&
    // The cost of a run grows with the product of these sizes.
    (requestsBeforeRetry < 1100 || (replicas === 1 && leases === 1)) &&
    (leases < 130 || replicas === 1),
  scenarioAt(size) {
    const { replicas, requestsBeforeRetry, leases } = size;
    const start = { currentTerm: 1, log: commandsOf(size).map((command) => ({ term: 1, command })) };
    return {
      name:
        `${replicas === 1 ? 'one replica' : `${replicas} replicas`}; C1 retries after ${requestsBeforeRetry} other ` +
        `requests, and ${leases === 1 ? 'its lease is' : `${leases} leases are`} never renewed`,
      servers: replicas + 1,
      start: Object.fromEntries(replicasOf(replicas).map((id) => [id, start])),
      disk: { writeMsMin: 0, writeMsMax: 0 },
      script: elect('S1', 2),
      *reactions(run) {
        const held = new Set(Array.from({ length: leases }, (_, i) => `lock ${i + 1}`));
        let next = 0;
        const countHeld = (): number => {
          for (let event = run.events[next]; event; event = run.events[++next]) {
            if (event.kind !== 'leave' || event.departure.kind !== 'apply') continue;
            const { command } = event.departure.entry as { readonly command: { op: string; lock: string } };
            if (command.op === 'expire' && (event.departure.result as { readonly ok: boolean }).ok)
              held.delete(command.lock);
          }
          return held.size;
        };
        yield* requireProgress(run, {
          rule: lockRules.lease,
          countMissing: countHeld,
          stallMs: STALL_MS,
          describeStall: () => ({
            summary: `the lease of "${[...held][0]}" never ends`,
            expected: `an expiry after ${TTL_MS} ms, although no client sends anything`,
            nodes: ['S1'],
          }),
        });
      },
    };
  },
};
