import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-MISSED-ATTEMPT',
  title: 'a request that asks to lead does not give its stamp',
  fix: "Return the stamp for both a RequestVote and a prepare, unless it is a reply or a pre-vote. Each stack's attemptIn needs this.",
  step: 2,
};
