import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-LAST-BALLOT-KEPT',
  title: 'the new ballot is not stored in lastBallot, so the next attempt uses it again',
  fix: 'Store each new ballot in lastBallot as well as in ballot. The next attempt starts from lastBallot, and only that field survives a crash.',
  step: 2,
};
