import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-FALSY-RESULT',
  title: 'a falsy result, such as 0 or null, is treated as if there were no result',
  fix: 'Pass every result on unchanged, and never test it for truthiness. To find out whether there is one, compare with undefined.',
  step: 4,
};
