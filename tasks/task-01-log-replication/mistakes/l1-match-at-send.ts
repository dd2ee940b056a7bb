import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-AT-SEND',
  title: 'the leader raises matchIndex for a new entry before the follower has confirmed it',
  fix: 'Do not change matchIndex when you append or send. The message may be lost, so only a reply proves anything.',
  step: 3,
};
