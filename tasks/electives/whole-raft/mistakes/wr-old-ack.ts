import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-OLD-ACK',
  title: 'a server that leads again still counts acknowledgements from its earlier term',
  fix: 'Ignore a reply whose request is from an earlier term, and reset matchIndex at each election that you win. Another leader may have replaced those entries.',
  step: 2,
};
