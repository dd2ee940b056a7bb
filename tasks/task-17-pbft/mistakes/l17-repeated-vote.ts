import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-REPEATED-VOTE',
  title: 'a replica is counted again for each copy of its vote or reply',
  fix: 'Store the votes by the name of their replica, such as in a Set or a record, and count the names. A Byzantine replica can repeat its message, and so can the network.',
  step: 3,
};
