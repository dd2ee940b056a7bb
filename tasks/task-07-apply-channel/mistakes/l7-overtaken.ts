import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-OVERTAKEN',
  title: 'the apply loop goes on with an entry that a snapshot has covered during ctx.execute',
  symptom:
    'A snapshot is installed while the loop waits for the state machine. The loop then finishes the old entry and overwrites lastApplied, so the state machine gets the wrong entry next.',
  why: 'Only the loop seems to change lastApplied. But other handlers run during every await, and installing a snapshot replaces both the state machine and lastApplied.',
  hints: [
    'Your loop waits for entry 1. Meanwhile, a snapshot sets lastApplied to 3. What does your loop do with lastApplied when the wait ends?',
    "A snapshot replaces the state machine with one that has applied every entry up to the snapshot's last index (Raft §7, Fig. 13).",
    "Note the entry's index before the await. Afterwards, if lastApplied has reached or passed that index, leave lastApplied alone and don't call ctx.apply. In every iteration, take the next index from lastApplied.",
  ],
  source: 'Raft §7, Fig. 13',
  step: 1,
  affects: ['onCommitAdvanced'],
};
