import type { Holder } from '../holder.ts';
import type { Cause } from '../outcome.ts';
import { firstDifference } from './deeds.ts';
import { causeAt } from './found.ts';
import { tryOnce, type Again } from './trials.ts';

/**
 * What the reference does in the place of the last call that a run has led to: null where that is the same. In one step, a node may call
 * several functions, and the first that does something else is told.
 */
export async function besideReference(holder: Holder, again: Again): Promise<Cause | null> {
  const { attempt, calls } = await tryOnce(holder, again, {});
  // Where a write has ended, or a promise, the code goes on with an earlier call.
  const node = attempt.deeds.at(-1)?.node;
  const last = calls.findLast(({ during }) => during?.node === node)?.during?.event;
  for (const call of calls.filter(({ during }) => during?.event === last)) {
    const { attempt: other } = await tryOnce(holder, again, { call });
    const difference = firstDifference(attempt.deeds, other.deeds, { inSubstance: true });
    if (difference) return causeAt(call, attempt, difference);
  }
  return null;
}
