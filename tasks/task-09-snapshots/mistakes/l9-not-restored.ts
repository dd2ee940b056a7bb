import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-NOT-RESTORED',
  title: 'the follower stores the received snapshot, but does not load it into its state machine',
  fix: 'Call restore after you have assigned state.snapshot. It loads whatever is there, so an earlier call loads the previous snapshot.',
  step: 6,
};
