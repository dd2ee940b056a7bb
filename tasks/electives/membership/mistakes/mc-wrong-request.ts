import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-WRONG-REQUEST',
  title: 'the later reply is not addressed to the request that began the change',
  fix: 'Save ctx.request in onChangeRequest, and pass it as the second argument of ctx.reply. A later call has another ctx.request, or none.',
  step: 3,
};
