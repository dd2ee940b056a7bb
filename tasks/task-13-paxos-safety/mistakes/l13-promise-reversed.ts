import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-PROMISE-REVERSED',
  title: 'a vote above an earlier promise is reported, although only a vote below one breaks it',
  fix: "Report PROMISE-MONO only if the promise's n is higher than the vote's n. An acceptor may always vote for a higher ballot.",
  step: 1,
};
