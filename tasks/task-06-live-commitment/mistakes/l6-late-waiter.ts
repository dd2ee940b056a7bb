import type { Evidence, Mistake } from '#mistake';

/**
 * Whether the failure is blamed on `propose` for omitting a reply that the reference solution sends: the one telling a
 * client that its command's outcome is unknown.
 */
function omitsUnknownReply({ cause }: Evidence): boolean {
  if (cause?.function !== 'propose' || cause.deviations?.[0]?.kind !== 'missing-effect') return false;
  return cause.deviations.some(({ value }) => {
    const { kind, reply } = (value ?? {}) as { readonly kind?: string; readonly reply?: { readonly error?: unknown } };
    return kind === 'answer' && reply?.error === 'unknown';
  });
}

export const mistake: Mistake = {
  id: 'L6-LATE-WAITER',
  title: 'a client enters state.waiting only after an await, when its entry may no longer be the last',
  symptom:
    'Two clients ask at nearly the same time, and one hears the result of the other’s command. Or the leader is deposed while it writes, and doesn’t tell the client, because the client isn’t in the list yet.',
  why: 'It seems natural to write the command first and then to wait for its result. But the index is read from the log when the write is done, and by then the log may have grown.',
  fix: 'Put the client into state.waiting right after the append, before any await.',
  hints: [
    'While your leader writes one command, a second one is appended. Which index does your code then take for the first?',
    'Index and term identify an entry, and both are fixed when the leader appends it (Raft §5.3). From then on the leader must know who waits for it, because it may step down at any moment (Raft §5.1).',
    'In propose, call onClientCommand without awaiting it, and put index, term and request into state.waiting in the very next statement. Await the write afterwards, if at all.',
  ],
  source: 'Raft §5.1, §5.3',
  affects: ['propose'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'an entry was appended for a client, and the client was put into waiting at a later event',
      seen: ({ live }) => live.lateWaits.length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'when the leader was deposed, a client that had asked was not told',
      seen: omitsUnknownReply,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a client heard nothing, or what was not its own result',
      seen: ({ broke }) => broke('ANSWER') || broke('LIVE'),
    },
  ],
};
