import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-REJECT-RAISES',
  title: 'a rejection raises nextIndex',
  fix: 'Subtract 1 from nextIndex. The follower lacks the previous entry, so the next message must start earlier.',
  step: 4,
};
