import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-RETRY',
  title: 'a repeated request is not answered from the client’s session',
  symptom: 'A client is told that its own lock is held, or a late copy takes a lock that nobody will release.',
  why: 'Raft applies each entry once, but a retried request is a new entry.',
  fix: 'Keep each client’s latest seq and result in the replicated state.',
  hints: [
    'The reply to an acquire is lost. What does the retry find, perhaps at another leader?',
    'A session stores the latest sequence number with its result, and filters duplicates (Raft thesis §6.3).',
    'Check seq before anything else. Store every result, including failures, per client in state.machine, and refuse lower numbers.',
  ],
  source: 'Raft thesis §6.3',
  affects: ['applyEntry', 'findExpired'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a copy of a request gets the wrong result',
      seen: ({ rows }) => rows({ tag: 'retry', kind: 'retry' }).length > 0,
    },
  ],
};
