import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NO-SKIP',
  title:
    'the validator does not skip to a later round, although more than a third of the power has sent messages for it',
  fix: 'Count the signers of all messages of a later round together: proposals, prevotes and precommits. Skip as soon as they have more than a third of the power, even without a proposal.',
  step: 3,
};
