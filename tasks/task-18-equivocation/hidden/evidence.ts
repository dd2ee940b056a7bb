import { canonicalText, isSignedBy, wrong, type Call, type Problem } from '#harness/suite';
import type { Evidence, NodeId } from '#tasks/task-18-equivocation';

/** Delivers a message and waits five seconds, because a solution may take that long to check for conflicts. */
export function deliver(message: unknown): Call {
  return { call: 'onMessage', with: message, thenMs: 5000 };
}

/** Returns an equal value with its object keys reversed, as a relayed copy might have them. */
export function reordered<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return (value as readonly unknown[]).map(reordered) as T;
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([key, inner]) => [key, reordered(inner as unknown)]),
  ) as T;
}

/** Returns why `result` is not valid evidence against `culprit`, or undefined if it is valid. */
export function checkEvidence(result: unknown, culprit: NodeId): Problem | undefined {
  const { first, second } = (result ?? {}) as Partial<Evidence>;
  if (!first || !second)
    return {
      kind: result === null || result === undefined ? 'no-evidence' : 'malformed-evidence',
      message: `it returned ${canonicalText(result)}; expected evidence against ${culprit}`,
      wrong: wrong.result(),
    };
  const incorrect = [first, second].find((ballot) => !isSignedBy(culprit, ballot));
  if (incorrect)
    return {
      kind: 'invalid-evidence',
      message: `its evidence contains a message without a valid signature from ${culprit}: ${canonicalText(incorrect)}`,
      wrong: wrong.result(incorrect === first ? 'first' : 'second'),
    };
  if (first.signature === second.signature)
    return {
      kind: 'invalid-evidence',
      message: 'its evidence has the same message twice; expected both conflicting messages',
      wrong: wrong.result(),
    };
  const isSamePhaseAndSlot = first.type === second.type && first.view === second.view && first.seq === second.seq;
  return isSamePhaseAndSlot && first.digest !== second.digest
    ? undefined
    : {
        kind: 'invalid-evidence',
        message: `its evidence is ${canonicalText([first, second])}; expected two messages with the same type, view and seq but different digests`,
        wrong: wrong.result(),
      };
}
