import { firstDifference } from './deeds.ts';
import { foundAt, type Found } from './found.ts';
import { CALLS_MAX, type Again, type Made, type Trials } from './trials.ts';
import type { MadeCall } from './trying.ts';

/**
 * The call that does harm by waiting for a write: where it goes on at once, all goes right. The reference can't show that: it makes other writes,
 * so the failing schedule no longer fits, and it can't read the code's own notes. `elsewhere` are whole runs of the same scenario.
 */
export async function findWait(
  trials: Trials,
  { attempt, calls }: Made,
  elsewhere: readonly Again[],
): Promise<Found | undefined> {
  // Where something only didn't come about in time, any hurry may help.
  if (elsewhere.length === 0 || !(attempt.breaksInvariant ?? attempt.isError)) return undefined;
  const waiting = calls.filter(({ mayWait }) => mayWait).toReversed();
  const mending: string[] = [];
  for (const name of new Set(waiting.map((call) => call.function)))
    if (await mendsAll(trials, name, elsewhere)) mending.push(name);
  const [only, ...more] = mending;
  if (only === undefined || more.length > 0) return undefined;
  return lastThatMends(trials, waiting.filter((call) => call.function === only).slice(0, CALLS_MAX));
}

/** A shortened run hangs by a thread: hurry may end its failure by chance. */
async function mendsAll(trials: Trials, hurried: string, elsewhere: readonly Again[]): Promise<boolean> {
  for (const again of [undefined, ...elsewhere])
    if ((await trials.make({ hurried }, again)).attempt.failure !== undefined) return false;
  return true;
}

async function lastThatMends(trials: Trials, latestFirst: readonly MadeCall[]): Promise<Found | undefined> {
  for (const call of latestFirst) {
    const { attempt: mended } = await trials.make({ hurried: call });
    if (mended.failure !== undefined) continue;
    const watched = await trials.make({ watched: call });
    const found = foundAt(call, watched, firstDifference(watched.attempt.deeds, mended.deeds));
    return {
      ...found,
      cause: {
        ...found.cause,
        did: 'waits for a write, while other events are handled',
        should: 'acts before it waits, or checks again afterwards',
        deviations: [],
      },
    };
  }
  return undefined;
}
