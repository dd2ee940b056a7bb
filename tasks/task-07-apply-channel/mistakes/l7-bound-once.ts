import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-BOUND-ONCE',
  title: 'entries that are committed while a command runs are left unapplied',
  fix: 'Read state.commitIndex again after every command. A call that arrives while the loop runs starts no new loop, so the running one must see those entries.',
  step: 1,
};
