import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NO-NIL-RULE',
  title: 'a quorum of prevotes for nil does not lead to a precommit for nil',
  fix: "If state.step is 'prevote' and a quorum of this round's prevotes has the id null, precommit nil. This rule needs no proposal, and null must not be skipped as a missing id.",
  step: 2,
};
