import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-RESTAMPED-TWICE',
  title: 'a re-stamped position counts once for each message or stamp, instead of just once',
  fix: 'Pass only the values of at to countDistinct. One slot can be sent to several peers, and under several new ballots.',
  step: 4,
};
