import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-CLAIMED-NAME',
  title: 'prepares are counted by the name that they claim, instead of by their signer',
  fix: 'Count the different values of signer. ctx.verify proves only that field, so one faulty replica can sign prepares under several names.',
  step: 2,
};
