import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-NOT-PASSED-ON',
  title: "a behaviour other than equivocate doesn't get the result of suppliedFaults",
  fix: 'In sends, replies and hears, return what the function of the same name in suppliedFaults returns for the same arguments. Handle only equivocate yourself, and only in sends.',
  step: 5,
};
