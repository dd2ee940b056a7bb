import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-WRAPPED-VALUE',
  title: 'the result is the object that holds the value, instead of the value itself',
  fix: "Return state.proposal?.v for the proposer's own value, and acceptedV for a reported one. The result goes into the accept requests as it is.",
  step: 1,
};
