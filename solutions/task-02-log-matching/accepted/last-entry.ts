// Another correct design: a mutex handles one message at a time, so all earlier writes have finished when the next
// message starts. The handler compares only the message's last entry. If the log has that entry, it has all earlier
// ones too (Log Matching).

import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState, Term } from '#harness';

export function onAppendEntries(
  state: RaftState,
  message: AppendEntries,
  ctx: RaftContext,
): Promise<AppendEntriesReply> {
  return ctx.runExclusive(async () => {
    const success = tryAppend(state, message);
    // Build the reply now: this server may adopt a higher term during the write.
    const reply = { term: state.currentTerm, success };
    await ctx.persist();
    return reply;
  });
}

function tryAppend(
  state: RaftState,
  { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries,
): boolean {
  if (term < state.currentTerm) return false;
  if (term > state.currentTerm) Object.assign(state, { currentTerm: term, votedFor: null });
  state.role = 'follower';
  const termAt = (index: number): Term | undefined => (index === 0 ? 0 : state.log[index - 1]?.term);
  if (termAt(prevLogIndex) !== prevLogTerm) return false;
  const lastVerified = prevLogIndex + entries.length;
  if (termAt(lastVerified) !== (entries.at(-1)?.term ?? prevLogTerm))
    state.log = [...state.log.slice(0, prevLogIndex), ...entries];
  state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastVerified));
  return true;
}
