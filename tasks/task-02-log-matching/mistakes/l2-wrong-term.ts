import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-WRONG-TERM',
  title: "the consistency check compares the previous entry with the leader's term, not with prevLogTerm",
  fix: 'Compare your entry at prevLogIndex with message.prevLogTerm. An entry keeps the term in which it was created, which may be older than message.term.',
  step: 1,
};
