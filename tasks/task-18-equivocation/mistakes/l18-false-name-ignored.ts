import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-FALSE-NAME-IGNORED',
  title: 'a validly signed vote is not held against its signer if its replica field names someone else',
  fix: "Don't look at replica. A liar could otherwise escape by writing another name into its second vote.",
  step: 1,
};
