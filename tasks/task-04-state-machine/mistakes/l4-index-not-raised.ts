import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-INDEX-NOT-RAISED',
  title: 'the store does not count some commands, such as a failed one, and then rejects the next index',
  fix: 'Record the index right after the order check, before you look at the command. A failed command, a get and a noop each use up their index.',
  step: 1,
};
