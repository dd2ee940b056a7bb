import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-EQUAL-DEPOSES',
  title: 'a leader or candidate steps down for a ballot that is not above its own',
  fix: 'Step down only if ctx.compare says that n is strictly above state.ballot. The server also sees its own ballot, and late messages with lower ones.',
  step: 2,
};
