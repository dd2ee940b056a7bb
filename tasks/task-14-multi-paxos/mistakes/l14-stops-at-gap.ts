import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-STOPS-AT-GAP',
  title: 'a promise leaves out the votes after a slot without a vote',
  fix: 'Go through all the entries of state.accepted, and keep those within the range. Accept requests get lost, so the votes need not be consecutive.',
  step: 2,
};
