import type { Evidence, Mistake } from '#mistake';

/** Whether the call blamed for the failure (`cause`) handled a rejection without lowering nextIndex. */
function keepsNextIndexAfterRejection({ cause }: Evidence): boolean {
  const { success } = (cause?.reply ?? {}) as { readonly success?: unknown };
  const first = cause?.deviations?.[0];
  return success === false && first?.field === 'nextIndex' && first.changed === false;
}

export const mistake: Mistake = {
  id: 'L1-NO-BACKTRACK',
  title: 'a rejection does not lower nextIndex',
  symptom: 'A follower that lacks an entry rejects every message, because each has the same prevLogIndex.',
  why: 'A rejection looks like a lost message, so the code resends the request unchanged.',
  fix: 'After a rejection, lower nextIndex, and build a new message from it.',
  hints: [
    'A follower rejects your message. Does your next message to it have a different prevLogIndex?',
    'If the consistency check fails, the leader lowers nextIndex and tries again, until the two logs match (Raft §5.3; Fig. 2, rules for leaders).',
    "After a rejection, lower this peer's nextIndex before you build the next message. Don't resend the old request.",
  ],
  source: 'Raft §5.3, Fig. 2 (rules for leaders)',
  step: 4,
  affects: ['onAppendEntriesReply'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a rejection did not lower nextIndex, so the next message has the same prevLogIndex',
      seen: keepsNextIndexAfterRejection,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'replies do not update matchIndex correctly either',
      seen: ({ rows }) => rows({ kind: ['match-index', 'match-index-changed'] }).length > 0,
    },
  ],
};
