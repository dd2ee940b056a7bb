import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-DECIDES-IN-STEP',
  title: 'a quorum of precommits decides only if the validator has precommitted itself',
  fix: "Apply the decide rule in every step. The others may have decided without your vote, and won't vote at this height again.",
  step: 2,
};
