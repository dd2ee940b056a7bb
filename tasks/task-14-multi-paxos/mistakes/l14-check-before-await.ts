import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-CHECK-BEFORE-AWAIT',
  title: 'the state is read before an await, and is changed or reported after it without a new check',
  fix: 'Compare the ballots, change the state and collect the votes with no await in between. Write to disk afterwards. Other messages are handled during an await.',
  step: 2,
};
