import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-INVALID-PREVOTED',
  title: 'an invalid value gets a prevote for its id, instead of a prevote for nil',
  fix: 'Call ctx.isValid on the value. If it returns false, prevote with the id null.',
  step: 1,
};
