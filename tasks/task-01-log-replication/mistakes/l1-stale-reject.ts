import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-STALE-REJECT',
  title: 'a stale rejection lowers nextIndex to an entry that the follower has already confirmed',
  symptom:
    'An old rejection arrives after a successful reply. The leader lowers nextIndex to an entry that is already replicated, or even lowers matchIndex. It then resends entries that the follower has confirmed.',
  why: 'The rule "after a rejection, lower nextIndex and retry" does not mention rejections that are late or duplicated.',
  hints: [
    "A rejection arrives for a prevLogIndex that is not above matchIndex. The follower can't have lost that entry. So when did the follower send this rejection?",
    'Within one term, a follower never loses entries that it has confirmed. So matchIndex only rises while you lead, and nextIndex stays above it (Raft Fig. 2, volatile state on leaders; §5.3).',
    'Before you lower nextIndex, check the prevLogIndex of the rejected request. It must be above matchIndex and equal to nextIndex − 1. Otherwise ignore the rejection.',
  ],
  source: 'Raft §5.3, Fig. 2 (matchIndex)',
  step: 6,
  affects: ['onAppendEntriesReply'],
};
