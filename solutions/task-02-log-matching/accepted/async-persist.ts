// Another correct design: the handler awaits its write. It makes all checks and log changes before the first `await`,
// so other messages can't interfere. The reply only promises that this message's changes reached the disk.

import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

export async function onAppendEntries(
  state: RaftState,
  message: AppendEntries,
  ctx: RaftContext,
): Promise<AppendEntriesReply> {
  if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };
  const isHigherTerm = message.term > state.currentTerm;
  if (isHigherTerm) {
    state.currentTerm = message.term;
    state.votedFor = null;
  }
  state.role = 'follower';

  if (ctx.log.termAt(state, message.prevLogIndex) !== message.prevLogTerm) {
    if (isHigherTerm) await ctx.persist();
    return { term: message.term, success: false };
  }
  mergeEntries(state, message, ctx);
  await ctx.persist();
  // Committed entries are never replaced, so this is safe even if another leader took over during the write.
  const lastVerified = message.prevLogIndex + message.entries.length;
  state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));
  return { term: message.term, success: true };
}

function mergeEntries(state: RaftState, { prevLogIndex, entries }: AppendEntries, ctx: RaftContext): void {
  let index = prevLogIndex;
  for (const entry of entries) {
    index++;
    const existingTerm = ctx.log.termAt(state, index);
    if (existingTerm === entry.term) continue;
    if (existingTerm !== undefined) ctx.log.truncateFrom(state, index);
    ctx.log.append(state, entry);
  }
}
