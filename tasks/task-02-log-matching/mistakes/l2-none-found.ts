import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-NONE-FOUND',
  title: 'the log changes although every entry of the message matches, as if the position -1 were a conflict',
  fix: 'findIndex gives -1 if nothing differs. Leave the log unchanged in that case.',
  step: 3,
};
