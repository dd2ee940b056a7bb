import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-OLD-MESSAGES',
  title: 'the messages of a decided height still count at the next height',
  fix: 'Empty state.log when you raise the height, or store messages by height. Otherwise the old quorum applies again in the same round of the new height.',
  step: 2,
};
