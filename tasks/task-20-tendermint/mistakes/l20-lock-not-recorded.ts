import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCK-NOT-RECORDED',
  title: 'the validator precommits a value without recording it in lockedValue and lockedRound',
  fix: 'Before you precommit a value, set lockedValue to the value itself, not its id, and lockedRound to the current round.',
  step: 2,
};
