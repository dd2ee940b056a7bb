// Another correct design: the handler builds a new log array, and its replies carry a matchIndex. If the consistency
// check fails on a conflicting entry, the handler deletes that entry at once.

import type { AppendEntries, AppendEntriesReply, LogEntry, RaftContext, RaftState, Term } from '#harness';

/** A reply that also gives the last index at which the log is known to match the leader's. */
interface ReplyWithMatch extends AppendEntriesReply {
  readonly matchIndex: number;
}

export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): ReplyWithMatch {
  if (message.term < state.currentTerm) return { term: state.currentTerm, success: false, matchIndex: 0 };
  const before = { term: state.currentTerm, log: state.log };
  if (message.term !== state.currentTerm) Object.assign(state, { currentTerm: message.term, votedFor: null });
  state.role = 'follower';

  const success = termAt(state.log, message.prevLogIndex) === message.prevLogTerm;
  state.log = success ? mergedLog(state.log, message) : state.log.slice(0, lengthAfterRejection(state.log, message));
  if (state.currentTerm !== before.term || state.log !== before.log) void ctx.persist();

  const matchIndex = success ? message.prevLogIndex + message.entries.length : 0;
  if (success) state.commitIndex = Math.max(state.commitIndex, Math.min(matchIndex, message.leaderCommit));
  return { term: state.currentTerm, success, matchIndex };
}

/** Returns `log` itself if it has all the entries. Otherwise returns a new log that ends with the entries. */
function mergedLog(log: LogEntry[], { prevLogIndex, entries }: AppendEntries): LogEntry[] {
  const hasAllEntries = entries.every((entry, i) => log[prevLogIndex + i]?.term === entry.term);
  return hasAllEntries ? log : [...log.slice(0, prevLogIndex), ...entries];
}

/** Returns how many entries to keep after a rejection. An entry at prevLogIndex conflicts with the leader's. */
function lengthAfterRejection(log: readonly LogEntry[], { prevLogIndex }: AppendEntries): number {
  return log.length >= prevLogIndex ? prevLogIndex - 1 : log.length;
}

function termAt(log: readonly LogEntry[], index: number): Term | undefined {
  return index === 0 ? 0 : log[index - 1]?.term;
}
