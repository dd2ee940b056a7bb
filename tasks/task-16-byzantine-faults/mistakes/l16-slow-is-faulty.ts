import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-SLOW-IS-FAULTY',
  title: 'a server with the behaviour delay counts as faulty, although it is only slow',
  fix: 'Remove the delay servers first, for every protocol. Then count the rest, and check the kinds of only their faults.',
  step: 7,
};
