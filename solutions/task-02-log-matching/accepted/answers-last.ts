// Another correct design: every path awaits one write and builds the reply afterwards. By then this server may be in a
// higher term. The reply carries that term, so the old leader steps down.

import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

export async function onAppendEntries(
  state: RaftState,
  message: AppendEntries,
  ctx: RaftContext,
): Promise<AppendEntriesReply> {
  const success = tryAppend(state, message, ctx);
  await ctx.persist();
  if (success) {
    const lastVerified = message.prevLogIndex + message.entries.length;
    state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));
  }
  return { term: state.currentTerm, success };
}

function tryAppend(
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
