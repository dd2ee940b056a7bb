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

/** Whether a second call gave a field its wrong value while the first awaited a write, before its own last change. */
function isOvertaken({ rows, cause: { fields = [], order = [] } = { function: '' } }: Evidence): boolean {
  const at = order.findIndex(({ kind, field = '' }) => kind === 'meanwhile' && fields.includes(field));
  return (
    at >= 0 &&
    rows({ tag: 'overlapping-calls' }).length > 0 &&
    order.slice(0, at).some(({ kind }) => kind === 'write') &&
    order.slice(at).some(({ kind }) => kind === 'change')
  );
}

export const mistake: Mistake = {
  id: 'G-TOCTOU',
  title: 'the code checks the state before an await, but changes it after the await',
  symptom:
    'While a handler awaits a write, the server handles another message, which reads or changes the same state. The first handler then continues with an outdated check. As a result, it breaks a promise, overwrites newer data, or sends a reply that relies on state that was never persisted.',
  why: 'An await looks like a pause in which nothing happens. In a server, other handlers run during that pause.',
  hints: [
    'Other events are handled while your function waits. Which of the values that it checked before the await can have changed, or been used again, by the time it continues?',
    "A state machine handles each command as one atomic step (Schneider 1990, §1). An await splits your handler's step in two. Other handlers then see the state without your change, and your check may no longer hold when you continue.",
    'Make every change to the state before the first await, next to the line that reads or checks it. If a change has to come after the await, repeat the check there first.',
  ],
  source: 'Schneider 1990, §1',
  step: 1,
  fitsChain: ({ changed, changedDuringWait }) => changedDuringWait.length > 0 && changed.length > 0,
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'a handler changed the state only after awaiting a write',
      seen: (evidence) => evidence.lateChanges.length > 0 || changesFieldAfterAwait(evidence) || isOvertaken(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'examples without overlapping calls fail too, so interleaving is probably not the cause',
      seen: ({ rows }) => rows({ withoutTag: 'overlapping-calls' }).length > 0,
    },
  ],
};
