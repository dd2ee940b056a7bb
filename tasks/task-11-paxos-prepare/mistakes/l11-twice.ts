import type { Evidence, Mistake } from '#mistake';

/** Whether counting promises fails only in the test cases where phase 2 has already begun. */
const restartsPhase2 = ({ rows }: Evidence): boolean => {
  const failedRows = rows();
  return failedRows.length > 0 && failedRows.every(({ tags }) => tags.includes('in-phase-2'));
};

export const mistake: Mistake = {
  id: 'L11-TWICE',
  title: 'phase 2 begins a second time under the same ballot',
  symptom:
    'Two acceptors promise, and the proposer sends its own value. Then a third promise or a duplicate arrives, ' +
    'and the proposer starts phase 2 again under the same ballot. If it now picks a different value, one ' +
    'ballot has two values.',
  why:
    'The majority check stays true for every further promise. Or a nack clears the promises but keeps the ' +
    'ballot. Then late and duplicated promises form a majority again.',
  hints: [
    'Phase 2 has started for your ballot. Which later messages can make onPromise return promises for that ballot again?',
    'Each proposal needs its own ballot (Paxos Made Simple §2.2). So a proposer picks a value only once per ' +
      'ballot.',
    "Return the promises only if the new promise completes the majority. Don't empty state.promises anywhere while state.ballot stays the same.",
  ],
  fixes: {
    onPromise:
      'Return the promises only from the call whose promise completes the majority. After that, return undefined for every promise of that ballot, whether it comes from another acceptor or is a duplicate.',
    onNack:
      'Leave state.promises unchanged in onNack while state.ballot stays the same. If you empty it, late or duplicate promises can complete a second majority for that ballot.',
  },
  source: 'Paxos Made Simple §2.2',
  step: 4,
  affects: ['onPromise', 'onNack'],
  signals: [
    { kind: 'test', weight: 4, says: 'phase 2 begins a second time under the same ballot', seen: restartsPhase2 },
    {
      kind: 'trace',
      weight: 3,
      says: 'two values were proposed under one ballot, although no ballot was reused',
      seen: ({ broke, paxos }) => broke('ONE-VALUE') && paxos.begun.every(({ reused }) => reused === undefined),
    },
  ],
};
