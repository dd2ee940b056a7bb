import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-ACCUSED-UNVERIFIED',
  title: "a vote's signature is no longer checked once its signer has equivocated",
  fix: 'Verify every vote, whatever you know about its signer. Evidence with a forged vote convinces nobody else.',
  step: 1,
};
