import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRIM-EMPTY',
  title: 'a message with no entries after the snapshot, such as a heartbeat, keeps its discarded prevLogIndex',
  fix: 'Move prevLogIndex and prevLogTerm to the last discarded entry even if no entries remain. Otherwise the follower rejects a valid message.',
  step: 4,
};
