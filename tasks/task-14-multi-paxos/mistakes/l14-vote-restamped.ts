import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-VOTE-RESTAMPED',
  title: 'a vote is reported or stored under the promised ballot, instead of the ballot under which it was cast',
  fix: 'A prepare changes only state.promised. Report each vote with its own n, because the candidate picks a value by that ballot.',
  step: 2,
};
