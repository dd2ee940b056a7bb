import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-EXACT-COMMIT',
  title:
    'the reply waits until commitIndex equals the index of the configuration, although it can jump past that index',
  fix: "Reply as soon as state.commitIndex is at or above the entry's index. Committing a later entry commits this one too.",
  step: 3,
};
