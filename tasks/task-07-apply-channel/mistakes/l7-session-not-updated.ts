import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-SESSION-NOT-UPDATED',
  title: "a session keeps its client's first request, and is not updated by later ones",
  fix: 'Save the new seq and result after every request that you execute, also if the client already has a session.',
  step: 3,
};
