import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REJECT-CLEARS',
  title: 'rejecting a request clears the vote that the server has already given',
  fix: 'Leave votedFor unchanged when you reject a request. Only a higher term clears it.',
  step: 1,
};
