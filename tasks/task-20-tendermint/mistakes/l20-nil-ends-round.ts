import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NIL-ENDS-ROUND',
  title: 'a quorum of precommits starts the next round at once, without waiting for the timeout',
  fix: "Only start the 'precommit' timeout, and start the next round when it fires. Late precommits may still decide a value.",
  step: 3,
};
