import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-ADVANCE-EARLY',
  title: 'lastApplied advances before the state machine has applied the entry',
  symptom:
    'lastApplied is 7 while the state machine has applied only 4 entries. A snapshot or a read at that moment misses entries 5 to 7. After a restart from that snapshot, they are never applied.',
  why: 'A queued entry will certainly be applied, so lastApplied looks like a convenient marker for the end of the queue.',
  hints: [
    'The state machine needs a second to apply entry 5. During that second, a snapshot copies the state machine and lastApplied. What is missing from the snapshot?',
    'lastApplied must cover only entries that the state machine has finished (Raft Fig. 2, volatile state). A snapshot replaces the log up to lastApplied (Raft §7), so it must include all those entries.',
    'Set lastApplied only after the state machine has finished the entry, next to ctx.apply. If you queue entries, track the next one to queue by the end of your queue, or in a field in state.own.',
  ],
  source: 'Raft Fig. 2 (volatile state), §7',
  step: 1,
  affects: ['onCommitAdvanced'],
};
