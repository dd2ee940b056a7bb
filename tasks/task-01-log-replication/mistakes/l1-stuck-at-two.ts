import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-STUCK-AT-TWO',
  title: 'rejections never lower nextIndex to 1, so entry 1 is never sent',
  fix: 'Let nextIndex fall to 1, which makes prevLogIndex 0. A follower may lack even the first entry.',
  step: 4,
};
