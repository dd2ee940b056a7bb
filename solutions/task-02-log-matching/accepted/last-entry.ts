import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState, Term } from '#harness';

/**
 * Another correct design: messages take turns, so that each finds everything on disk that was confirmed before it. Of a
 * message's entries the last one alone is compared: where that is here, so are all before it (Log Matching).
 */
export function onAppendEntries(
  state: RaftState,
  message: AppendEntries,
  ctx: RaftContext,
): Promise<AppendEntriesReply> {
  return ctx.runExclusive(async () => {
    const success = take(state, message);
    // By the time that this is on disk, another server may have begun a later term.
    const reply = { term: state.currentTerm, success };
    await ctx.persist();
    return reply;
  });
}

function take(state: RaftState, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): boolean {
  if (term < state.currentTerm) return false;
  if (term > state.currentTerm) Object.assign(state, { currentTerm: term, votedFor: null });
  state.role = 'follower';
  const termAt = (index: number): Term | undefined => (index === 0 ? 0 : state.log[index - 1]?.term);
  if (termAt(prevLogIndex) !== prevLogTerm) return false;
  const verified = prevLogIndex + entries.length;
  if (termAt(verified) !== (entries.at(-1)?.term ?? prevLogTerm))
    state.log = [...state.log.slice(0, prevLogIndex), ...entries];
  state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, verified));
  return true;
}
