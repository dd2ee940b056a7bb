import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LAST-SIGNED-ONLY',
  title: 'a conflict is overlooked if the node signs for another place between the two values',
  fix: 'Keep a signed value for every place, and compare each new value with the one for its own place.',
  step: 1,
};
