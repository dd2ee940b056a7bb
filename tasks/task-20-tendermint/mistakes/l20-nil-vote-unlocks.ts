import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NIL-VOTE-UNLOCKS',
  title: "the validator's own vote for nil, or the timeout that causes it, clears or overwrites the lock",
  fix: 'Leave lockedValue and lockedRound unchanged when you vote nil. Only a precommit for a value changes the lock, and only a new height clears it.',
  step: 4,
};
