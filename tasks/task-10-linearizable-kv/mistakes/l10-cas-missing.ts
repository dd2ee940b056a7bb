import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-CAS-MISSING',
  title: 'a cas on a missing key does not get error 20',
  fix: "The state machine reports it as a failure with the error 'no such key'. The cas was executed, so its error must be definite.",
  step: 3,
};
