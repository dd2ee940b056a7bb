import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-FALSE-NAME-ESCAPES',
  title: "real evidence is rejected if a vote's replica field names someone other than its signer",
  fix: 'Compare the signers, and ignore the replica fields. A liar could otherwise escape by writing another name into one vote.',
  step: 5,
};
