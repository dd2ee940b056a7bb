import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-VIEW-BOUND',
  title: "a certificate is accepted although its view is not below the VIEW-CHANGE's",
  fix: "Require the pre-prepare's view to be strictly lower than the message's. Its sender has not entered the new view yet.",
  step: 2,
};
