import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-ELECTION-TERM',
  title: "the request's term is compared with the voter's log, as if it were the term of the candidate's last entry",
  fix: 'Pass isUpToDate message.lastLogTerm. message.term is the term of the election, and says nothing about the log.',
  step: 1,
};
