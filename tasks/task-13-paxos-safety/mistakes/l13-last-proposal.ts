import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-LAST-PROPOSAL',
  title: 'a proposal is compared only with the latest proposal, whichever ballot that had',
  fix: 'Remember a proposal for each ballot. Proposals of other ballots can come between the two that conflict.',
  step: 1,
};
