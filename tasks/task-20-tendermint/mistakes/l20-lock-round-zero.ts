import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCK-ROUND-ZERO',
  title: 'a lock from round 0 counts as no lock',
  fix: 'Test lockedRound === -1 to see whether you are unlocked. Round 0 is a real round, but 0 is falsy and not above 0.',
  step: 4,
};
