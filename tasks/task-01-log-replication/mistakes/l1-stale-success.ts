import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-STALE-SUCCESS',
  title: 'a late successful reply lowers matchIndex',
  symptom:
    'The reply to an old, short request arrives after the reply to a newer one. matchIndex falls, so the leader forgets entries that the follower has confirmed.',
  why: 'Figure 2 says only to update matchIndex after a success. A plain assignment works as long as the replies arrive in the order of their requests.',
  hints: [
    'A follower confirms entries 1 and 2. Then its reply to an older request, which ended at entry 1, arrives. Which entries does the follower hold?',
    'The network may reorder replies. During one term, matchIndex only increases (Raft Fig. 2, matchIndex[]).',
    'Compute request.prevLogIndex + request.entries.length. Change matchIndex and nextIndex only if that number is higher than matchIndex.',
  ],
  source: 'Raft Fig. 2 (matchIndex)',
  step: 6,
  affects: ['onAppendEntriesReply'],
};
