import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-PRECOMMITS-TWICE',
  title: 'the validator precommits a value although it has already precommitted nil in this round',
  fix: "Precommit only if state.step is 'prevote'. A second, different precommit in one round is equivocation.",
  step: 3,
};
