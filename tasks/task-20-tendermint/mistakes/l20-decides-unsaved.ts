import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-DECIDES-UNSAVED',
  title: 'the validator decides with its own precommit before it has saved that precommit',
  fix: 'Call ctx.persist() for your precommit before you try the rules with it. Otherwise a crash can erase a vote that the decision rests on.',
  step: 2,
};
