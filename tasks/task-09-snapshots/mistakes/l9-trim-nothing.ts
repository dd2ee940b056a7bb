import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRIM-NOTHING',
  title: 'a message that starts inside the snapshot keeps its discarded prevLogIndex',
  fix: 'Return the message itself only if prevLogIndex is at least lastDiscardedIndex. Otherwise return a copy whose prevLogIndex is lastDiscardedIndex, with the matching prevLogTerm and entries.',
  step: 4,
};
