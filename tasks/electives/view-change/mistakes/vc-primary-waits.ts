import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-PRIMARY-WAITS',
  title: 'the new primary does not start its view although it has 2f + 1 VIEW-CHANGEs, counting its own',
  fix: 'Count your own VIEW-CHANGE, attach it, and check for the quorum also right after a move. No further message may come.',
  step: 6,
};
