import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-RETRY-WITHOUT-NO-OP',
  title: 'the state machine gets nothing in the slot of a retry, so it misses an index',
  fix: "Execute { op: 'noop' } with that slot as its index, and then report the stored result. The state machine must see every slot.",
  step: 1,
};
