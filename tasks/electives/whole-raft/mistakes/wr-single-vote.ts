import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-SINGLE-VOTE',
  title: 'a candidate counts its votes only when a reply arrives, so a single server never wins',
  fix: 'Also check for a majority right after the candidate has voted for itself.',
  step: 1,
};
