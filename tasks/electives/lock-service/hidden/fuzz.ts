// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { drawCounter, drawList, edgeValues, lockRules, lockSpace, property, swarm } from '#harness/suite';
import type { FuzzTarget, Random } from '#harness/suite';
import type { LockRequest } from '#tasks/electives/lock-service';
import { LogHistory, readWith, writeWith, type StorageEvent } from './calls.ts';
import { historyRow, storageRow } from './rows.ts';
import { sizes } from './sizes.ts';

const drawLock = (random: Random): string => random.pick(['a', 'a', 'a', 'b']);
const drawClient = (random: Random): string => random.pick(['C1', 'C2', 'C3']);
const drawTtl = (random: Random): number => random.pick([400, 100, 2000]);

const drawAcquire = (random: Random, history: LogHistory): LogHistory =>
  history.acquire(drawClient(random), random.pick(['a', 'a', 'b', 'c']), drawTtl(random));

/** Appends a random command to `history`. Most commands refer to a recent request for a lease. */
function drawCommand(random: Random, history: LogHistory): LogHistory {
  const op = random.pick(['acquire', 'release', 'renew', 'expire', 'expire', 'retry'] as const);
  if (op === 'acquire') return drawAcquire(random, history);
  const { commands } = history;
  if (op === 'retry') return history.retry(random.between(Math.max(1, commands.length - 3), commands.length));
  const entries = commands.flatMap((command, i) =>
    command.op === 'acquire' || (op === 'expire' && command.op === 'renew') ? i + 1 : [],
  );
  const entry = random.pick(entries.slice(-3));
  const { lock, client: requester } = commands[entry - 1] as LockRequest;
  if (op === 'expire') return history.expire(entry, lock);
  const client = random.chance(0.2) ? drawClient(random) : requester;
  return op === 'renew' ? history.renew(client, entry, lock, drawTtl(random)) : history.release(client, entry, lock);
}

export const anyLog = property({
  rule: lockRules.resultsAndExpiry,
  row: (random) => {
    const history = new LogHistory(drawCounter(random) % 1000).acquire('C1');
    drawList(random, 20, () => {
      if (random.chance(0.2)) {
        history.failOver(random.pick([0, 20_000, -20_000]));
        // A server may apply entries before it first looks for expired leases.
        if (random.chance(0.5)) drawAcquire(random, history);
      }
      if (random.chance(0.3)) history.wait(random.pick([50, 350, 450, 2500]));
      return random.chance(0.35) ? history.poll() : drawCommand(random, history);
    });
    // Every lease that is still held must expire.
    history.poll().wait(2500).poll();
    return historyRow({
      name: 'a generated log',
      tags: ['generated'],
      history,
      because: "Results depend only on the entries, and each lease lasts its ttlMs on this server's clock.",
    });
  },
});

export const anyAccesses = property({
  rule: lockRules.fencing,
  weight: 4,
  row: (random) => {
    const base = drawCounter(random, 1);
    const values = [random.pick(edgeValues), random.pick(edgeValues)];
    const drawEvent = (): StorageEvent => {
      const token = base + random.between(0, 4);
      if (random.chance(0.2)) return 'restart';
      return random.chance(0.5)
        ? writeWith(token, random.pick(values), drawLock(random))
        : readWith(token, drawLock(random));
    };
    return storageRow({
      name: 'generated accesses',
      tags: ['generated'],
      events: [...drawList(random, 12, drawEvent), readWith(base + 4)],
      because: 'The storage server rejects only tokens below the highest one for that lock, also after a restart.',
    });
  },
});

export const targets: readonly FuzzTarget[] = [
  swarm(lockSpace, { outlasts: true, sizes: [sizes] }),
  anyLog,
  anyAccesses,
];
