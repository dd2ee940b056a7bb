import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-SIGNED-SUFFICES',
  title: 'signatures alone are assumed to remove the bound',
  fix: 'Return false only if the model is also synchronous. Otherwise a slow replica looks like a silent one, so a replica can wait for only n - f votes, signed or not.',
  step: 4,
};
