import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-MOVING-TARGET',
  title: "the target of a catch-up round moves whenever the leader's log grows",
  symptom: 'While clients keep writing, the new server is always slightly behind, and is never added.',
  why: '“Caught up” sounds like “has the same log”.',
  hints: [
    'A command arrives during every round trip. When does matchIndex equal your last index?',
    'A round covers the entries that the leader had when it began (Raft thesis §4.2.1).',
    'Save the last index at the start of a round, and compare matchIndex with the saved value.',
  ],
  source: 'Raft thesis §4.2.1',
  step: 5,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
