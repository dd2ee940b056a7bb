import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TOO-MANY',
  title: 'a candidate needs more votes than a majority',
  fix: 'The cluster has ctx.peers.length + 1 servers. You win as soon as your votes, your own included, are more than half of that: 2 of 3, or 3 of 5.',
  step: 4,
};
