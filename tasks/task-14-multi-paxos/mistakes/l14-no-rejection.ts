import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NO-REJECTION',
  title: 'a request with a ballot below promised is not rejected',
  fix: 'In both handlers, return a nack if ctx.compare says that n is below state.promised. That one promise covers all slots, whatever vote a slot holds.',
  step: 2,
};
