import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-LATE-JOIN',
  title: 'a replica follows the others only when more than f + 1 of them are ahead',
  fix: 'f + 1 are enough, because one of them is correct. In a list of their views from the highest down, that is index f.',
  step: 4,
};
