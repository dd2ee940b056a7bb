import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-PUT-KEEPS',
  title: 'put does not replace the value of an existing key',
  fix: 'Always call values.set(key, value), whether or not the key exists.',
  step: 1,
};
