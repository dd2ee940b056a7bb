import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-SECOND-VOTE',
  title: 'the server votes for a second candidate in the same term',
  fix: 'Grant the vote only if votedFor is null or already this candidate. All conditions must hold together, so join them with && and put the || in parentheses.',
  step: 1,
};
