import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-PRIMARY-LAST',
  title: "the recovery ends only if the primary's response is the last to arrive",
  fix: "After every response, look for the latest primary's among all that you have stored. It may have arrived before there were f + 1.",
  step: 4,
};
