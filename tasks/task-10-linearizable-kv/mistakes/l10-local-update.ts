import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-LOCAL-UPDATE',
  title: 'a write or cas is answered from the local state machine, instead of being proposed',
  fix: 'Propose every write and cas, even if it seems to change nothing or seems certain to fail. Entries that are not applied here yet may change the key first.',
  step: 2,
};
