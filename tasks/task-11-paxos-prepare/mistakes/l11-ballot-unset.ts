import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-BALLOT-UNSET',
  title: 'state.ballot is not the ballot that the prepares carry',
  fix: 'Create one ballot per attempt, store it in both ballot and lastBallot, and send that same ballot. The proposer recognizes the replies to this attempt by state.ballot.',
  step: 2,
};
