import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NEVER-WINS',
  title: 'granted votes never make the candidate the leader',
  fix: 'Add answer.from, the voter, to state.votesGranted, and then check for a majority. request.candidateId is your own name.',
  step: 4,
};
