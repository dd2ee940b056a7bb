import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-STALE-HINT',
  title: 'the leader follows the hint in a stale rejection, and lowers nextIndex to matchIndex or below',
  fix: 'Keep nextIndex at matchIndex + 1 or higher, also when you jump to conflictIndex. The follower may have caught up since it sent the hint.',
  step: 6,
};
