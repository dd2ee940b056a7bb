import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-OLD-TERM-REPLY',
  title: 'the leader counts a reply to a request from an earlier term',
  symptom:
    'A leader steps down and is later re-elected. Then a successful reply from its earlier term arrives. The leader now assumes that the follower holds an entry that another leader has overwritten.',
  why: "It seems enough to check that the reply's term is not higher than currentTerm. But a stale reply from an earlier term passes that check too.",
  hints: [
    "You were the leader of term 2, and now you lead term 4. A follower's successful reply from term 2 arrives. What may have happened to that follower's log in term 3?",
    "The leader resets matchIndex after each election. A reply only tells you what the follower's log held in the term of the request (Raft §5.1; Fig. 2, volatile state on leaders).",
    "If the reply's term is not higher than yours, check that request.term equals currentTerm and that you are still the leader. If either check fails, leave matchIndex and nextIndex unchanged.",
  ],
  source: 'Raft §5.1, §5.3',
  step: 6,
  affects: ['onAppendEntriesReply'],
};
