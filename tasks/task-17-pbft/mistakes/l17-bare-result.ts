import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-BARE-RESULT',
  title: 'onReply returns the result itself, instead of an object that holds it',
  fix: 'Return { result }. The wrapper tells an accepted result apart from no answer yet.',
  step: 5,
};
