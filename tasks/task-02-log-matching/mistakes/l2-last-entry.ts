import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-LAST-ENTRY',
  title: "the consistency check looks at the end of the follower's log, not at prevLogIndex",
  fix: 'Compare only the term of your entry at prevLogIndex with prevLogTerm. Your log may go on after that entry, and still match up to it.',
  step: 1,
};
