import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

/**
 * Another correct design: one write on every path, and the answer is made when it is done. By then
 * this server may be in a later term, and says so: a leader that hears it steps down.
 */
export async function onAppendEntries(
  state: RaftState,
  message: AppendEntries,
  ctx: RaftContext,
): Promise<AppendEntriesReply> {
  const success = takeOver(state, message, ctx);
  await ctx.persist();
  if (success) {
    const verified = message.prevLogIndex + message.entries.length;
    state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, verified));
  }
  return { term: state.currentTerm, success };
}

function takeOver(
  state: RaftState,
  { term, prevLogIndex, prevLogTerm, entries }: AppendEntries,
  ctx: RaftContext,
): boolean {
  if (term < state.currentTerm) return false;
  if (term > state.currentTerm) {
    state.currentTerm = term;
    state.votedFor = null;
  }
  state.role = 'follower';
  if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) return false;
  for (const [i, entry] of entries.entries()) {
    const index = prevLogIndex + 1 + i;
    if (ctx.log.termAt(state, index) === entry.term) continue;
    ctx.log.truncateFrom(state, index);
    ctx.log.append(state, entry);
  }
  return true;
}
