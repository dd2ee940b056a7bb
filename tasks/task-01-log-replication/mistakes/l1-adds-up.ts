import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-ADDS-UP',
  title: 'a success adds the number of its entries to the current index, so a duplicate reply counts twice',
  fix: 'Compute matchIndex from the request alone: request.prevLogIndex + request.entries.length. nextIndex may have changed since you sent it.',
  step: 5,
};
