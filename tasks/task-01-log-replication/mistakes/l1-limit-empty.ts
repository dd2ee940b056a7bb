import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-LIMIT-EMPTY',
  title: 'a limit on the size of a message can leave it with no entry, although the follower lacks some',
  fix: 'Always include the entry at nextIndex, however large it is, and count any limit from that entry.',
  step: 4,
};
