import type { Evidence, Mistake } from '#mistake';

/**
 * Whether the call blamed for the failure (`cause`) awaits before changing a field that it should change immediately.
 */
function changesFieldAfterAwait({ cause: { fields = [], order = [] } = { function: '' } }: Evidence): boolean {
  const firstWaitIndex = order.findIndex(({ kind }) => kind === 'wait');
  return (
    firstWaitIndex >= 0 &&
    order.slice(firstWaitIndex).some(({ kind, field = '' }) => kind === 'change' && fields.includes(field))
  );
}

export const mistake: Mistake = {
  id: 'G-TOCTOU',
  title: 'the code checks the state before an await, but changes it after the await',
  symptom:
    'While a handler awaits a write, the server handles another message, which changes the state. The first handler then continues with an outdated check. As a result, the term decreases, entries are duplicated or lost, or a reply relies on state that was never persisted.',
  why: 'An await looks like a pause in which nothing happens. In a server, other handlers run during that pause.',
  fix: 'Change the state right after the check, with no await in between. Then await a write that includes the change, and reply last.',
  hints: [
    'While this handler waits, the server handles a second message. Is the condition that you checked still true after the await?',
    'A server replies to an RPC based on its current state, and persists that state before it replies (Raft §5.1; Fig. 2, persistent state). If you await between a check and a change, the state may no longer be the one that you checked.',
    'Move every change of currentTerm, votedFor and log to before the await, next to the check that allows it; then await ctx.persist(), and reply.',
  ],
  source: 'Raft §5.1, Fig. 2 (persistent state)',
  step: 1,
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'a handler changed the state only after awaiting a write',
      seen: (evidence) => evidence.lateChanges.length > 0 || changesFieldAfterAwait(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'unit tests fail too, so interleaving is probably not the cause',
      seen: ({ rows }) => rows().length > 0,
    },
  ],
};
