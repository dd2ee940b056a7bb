import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-NO-OWN-VALUE',
  title: 'the proposer does not use its own value when no promise reports a vote',
  fix: 'Skip each promise whose acceptedN is null, and return state.proposal?.v if none is left. No value can have been chosen then, so the proposer is free to pick.',
  step: 1,
};
