import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ONE-PROPOSAL',
  title: 'only one proposal per round is kept or tried, although a Byzantine proposer can send several',
  fix: "Keep every proposal of a round's proposer, and try each when a rule needs one. The quorum may be for a proposal that you did not prevote on.",
  step: 2,
};
