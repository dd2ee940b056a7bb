import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-EMPTY-VALUE',
  title: 'a signed empty string is treated as if nothing had been signed',
  fix: 'An empty string is falsy. Test whether the place has an earlier value by comparing with undefined, or with has().',
  step: 1,
};
