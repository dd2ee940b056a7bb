import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-LEADER-ONLY',
  title: 'only the leader applies committed entries',
  fix: 'Apply entries in every role. A follower needs the same state, because it may be the next leader.',
  step: 1,
};
