import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L1-NO-BACKTRACK',
  title: 'a rejection does not lower nextIndex',
  symptom: 'A follower that lacks an entry rejects every message, because each has the same prevLogIndex.',
  why: 'A rejection looks like a lost message, so the code resends the request unchanged.',
  hints: [
    'A follower rejects your message. Does your next message to it have a different prevLogIndex?',
    'If the consistency check fails, the leader lowers nextIndex and tries again, until the two logs match (Raft §5.3; Fig. 2, rules for leaders).',
    "After a rejection, lower this peer's nextIndex before you build the next message. Don't resend the old request.",
  ],
  source: 'Raft §5.3, Fig. 2 (rules for leaders)',
  step: 4,
  affects: ['onAppendEntriesReply'],
};
