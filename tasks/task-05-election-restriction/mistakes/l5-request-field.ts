import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REQUEST-FIELD',
  title: 'the RequestVote has a wrong term, candidate or log end',
  fix: 'Build it after you raise the term, with currentTerm and ctx.id. lastLogIndex and lastLogTerm describe your last entry, whose term is older than currentTerm.',
  step: 3,
};
