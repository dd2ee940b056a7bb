import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-SYNCHRONY-SUFFICES',
  title: 'synchrony alone is assumed to remove the bound',
  fix: 'Return false only if the model is also signed. Otherwise a replica can lie about what it has heard, and nobody can tell who is lying.',
  step: 4,
};
