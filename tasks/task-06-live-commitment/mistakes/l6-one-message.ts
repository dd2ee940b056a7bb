import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-ONE-MESSAGE',
  title: 'all followers get the message that was built for one of them',
  fix: 'Call nextMessageFor for each peer, inside the loop. Each follower has its own nextIndex, and so needs other entries.',
  step: 3,
  affects: ['replicate', 'propose'],
};
