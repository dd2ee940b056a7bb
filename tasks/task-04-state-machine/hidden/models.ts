import type { Explored } from '#harness/suite';
import type { AppendEntries, Index } from '#tasks/task-04-state-machine';

export type AllowedAction = Explored['may'][number];

/** Builds a heartbeat from the leader of term 1, whose log has three entries. */
export const heartbeatWithCommit = (leaderCommit: Index): AppendEntries => ({
  type: 'AppendEntries',
  term: 1,
  leaderId: 'S1',
  prevLogIndex: 3,
  prevLogTerm: 1,
  entries: [],
  leaderCommit,
});
