import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-RULES-AFTER-ROUND',
  title: 'after a timeout or a skip to a later round, the rules are not tried on the messages that are already stored',
  fix: 'Try all rules at the end of onTimeout, and again after a skip. The proposal or the votes may have arrived early, and your vote for nil can complete a quorum.',
  step: 3,
};
