import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-OWN-UNRECORDED',
  title: 'the candidate does not record its own vote in votedFor',
  fix: 'Set votedFor to ctx.id after you raise the term, and before you persist. Otherwise you could also vote for a rival in that term.',
  step: 3,
};
