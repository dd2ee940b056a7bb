import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-INVALID-BLOCKS',
  title: 'an invalid request makes the leader reject later requests',
  fix: 'Check a request first, and record a change only if you accept it. A rejected request must leave state.own as it was.',
  step: 3,
};
