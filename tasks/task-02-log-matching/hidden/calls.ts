import { figure7, logOf } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, Term } from '#tasks/task-02-log-matching';

export type Log = readonly LogEntry[];

interface AppendOptions {
  readonly term: Term;
  readonly prevLogIndex: Index;
  /** The number of entries after prevLogIndex. Defaults to 0, an empty heartbeat. */
  readonly count?: number;
  readonly leaderCommit?: Index;
}

/** Builds the AppendEntries that S1 would send with this log. */
export function appendFromLog(
  log: readonly LogEntry[],
  { term, prevLogIndex, count = 0, leaderCommit = 0 }: AppendOptions,
): AppendEntries {
  return {
    type: 'AppendEntries',
    term,
    leaderId: 'S1',
    prevLogIndex,
    prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
    entries: log.slice(prevLogIndex, prevLogIndex + count),
    leaderCommit,
  };
}

/** The leader of Fig. 7 after its first client command in term 8. */
export const figure7Leader: Log = [...figure7.leader, ...logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8).slice(10)];
