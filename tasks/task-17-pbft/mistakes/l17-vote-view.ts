import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-VOTE-VIEW',
  title: 'a vote counts for its sequence number even if it is from another view',
  fix: 'Ignore a prepare or a commit unless its view equals state.view. In another view, the same number may stand for another request.',
  step: 3,
};
