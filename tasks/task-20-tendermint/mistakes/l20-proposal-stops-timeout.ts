import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-PROPOSAL-STOPS-TIMEOUT',
  title: 'a proposal without proof disables the propose timeout, so the validator never prevotes in that round',
  fix: "Always start the 'propose' timeout, and act on it if state.step is still 'propose', even if you have a proposal. Its proof may never arrive.",
  step: 6,
};
