import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCKED-VALUE-REFUSED',
  title: 'a locked validator prevotes nil even for a proposal of its locked value',
  fix: "Also prevote for the value if ctx.idOf(state.lockedValue) equals ctx.idOf(value). Don't compare an id with a value, or two objects with ===.",
  step: 4,
};
