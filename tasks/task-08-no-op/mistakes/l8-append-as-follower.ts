import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-APPEND-AS-FOLLOWER',
  title: 'the no-op is appended after a wait, even if this server has stepped down meanwhile',
  fix: 'Note the term before the await. Afterwards, return unless the role is still leader and the term is the same. Or append before any await.',
  step: 1,
};
