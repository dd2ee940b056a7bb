import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REPEAT',
  title: 'a repeated request is rejected, although the same candidate already has the vote',
  fix: 'Grant the vote if votedFor is null or equals message.candidateId. Your first reply may have been lost.',
  step: 1,
};
