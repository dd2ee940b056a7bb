import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-UNSAVED-VOTE',
  title: 'the acceptor replies without writing its vote to disk first',
  fix: 'Call ctx.persist() for every vote, after you set the three fields and before you reply. A vote needs the write even if promised stays the same.',
  step: 3,
};
