import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-INVALID-QUORUM',
  title: 'a quorum leads to a precommit or a decision although the value is invalid',
  fix: "Call ctx.isValid on the proposal's value before you precommit it, and before you decide it. No number of votes makes a value valid.",
  step: 2,
};
