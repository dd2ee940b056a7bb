import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-REPEAT-IS-CONFLICT',
  title: 'signing the same value again for the same place counts as a conflict',
  fix: 'Compare the values too. A correct node may resend its vote, so only two different values for one place prove a lie.',
  step: 1,
};
