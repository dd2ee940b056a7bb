import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-ADOPT-COMMIT',
  title: 'a new leader raises commitIndex as soon as it has won',
  symptom:
    'A new leader applies its whole log, and then crashes. Entries that no other server had are lost or overwritten, although clients have already received their results.',
  why: "A leader has all committed entries. It is easy to conclude, wrongly, that all of the leader's entries are committed.",
  hints: [
    'You have just won, and entry 3 is in your log. Which other servers hold it, and how do you know?',
    "A leader's log has every committed entry (Raft §5.4.3), but may also have uncommitted entries. The leader advances commitIndex only when an entry from its own term reaches a majority (§5.4.2; Fig. 2, last rule for leaders).",
    'onElected should only append and persist. Remove the code that sets commitIndex there.',
  ],
  source: 'Raft §5.4.2, Fig. 2 (leaders)',
  step: 1,
  affects: ['onElected'],
};
