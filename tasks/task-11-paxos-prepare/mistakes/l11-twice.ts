import type { Mistake } from '#mistake';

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
    "Return the promises only if the new promise completes the majority: not for a later promise, and not for a duplicate. Don't await between storing and counting, and don't empty state.promises anywhere while state.ballot stays the same.",
  ],
  fixes: {
    'onPromise':
      "Return the promises only from the call whose promise completes the majority, and don't await between storing and counting. Keep the promises afterwards, and return undefined for every later promise of that ballot, even for a duplicate.",
    'onNack':
      'Leave state.promises unchanged in onNack while state.ballot stays the same. If you empty it, late or duplicate promises can complete a second majority for that ballot.',
  },
  source: 'Paxos Made Simple §2.2',
  step: 4,
  affects: ['onPromise', 'onNack'],
};
