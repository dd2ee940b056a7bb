import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-RESTART-NO-EXCUSE',
  title: 'a message that was missed before a restart counts as an omission when the node sends again',
  fix: 'Forget the missed messages at each restart, because the crash explains them. An omission needs a miss and a later send with no restart between them.',
  step: 1,
};
