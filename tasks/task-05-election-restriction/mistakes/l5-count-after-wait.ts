import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-COUNT-AFTER-WAIT',
  title: 'after an await, the code counts the votes without checking the term and the role again',
  fix: 'Make all changes before the first await, or repeat the checks after it. Other messages can change the term and the role while you wait.',
  step: 4,
  affects: ['onVoteReply'],
};
