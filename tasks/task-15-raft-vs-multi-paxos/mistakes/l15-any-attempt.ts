import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ANY-ATTEMPT',
  title: 'a request that does not ask to lead counts as an election attempt',
  fix: "Return the stamp only for a RequestVote or a prepare. A leader's requests have a stamp too, but their election is over.",
  step: 2,
};
