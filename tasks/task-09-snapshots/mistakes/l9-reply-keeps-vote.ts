import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-REPLY-KEEPS-VOTE',
  title: 'the leader keeps votedFor when a reply moves it to a higher term',
  fix: 'Set votedFor to null together with the new term. A vote belongs to one term.',
  step: 5,
};
