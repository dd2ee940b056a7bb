import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-FIRST-NEW',
  title: "nothing is stored if the message's very first entry is new, as if position 0 meant that none was found",
  fix: 'findIndex gives 0 for the first entry, and -1 if it finds none. Test the position with >= 0 or !== -1, not with > 0 or by truthiness.',
  step: 2,
};
