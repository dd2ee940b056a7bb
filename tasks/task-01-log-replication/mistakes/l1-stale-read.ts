import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-STALE-READ',
  title: 'the reply handler reads matchIndex before an await, and acts on the stale value afterwards',
  fix: 'Make all changes before the first await, or read the term, the role and matchIndex again after it. Other replies are handled while you wait.',
  step: 6,
  affects: ['onAppendEntriesReply'],
};
