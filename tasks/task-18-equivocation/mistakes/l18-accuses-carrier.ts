import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-ACCUSES-CARRIER',
  title: "a replica is accused because its message carries another replica's conflicting vote",
  fix: 'Accuse only the signer of the two conflicting votes. A correct replica may forward a vote of a liar.',
  step: 2,
};
