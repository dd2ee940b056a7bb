// Another correct design: the handler changes the log array in place, without `ctx.log`. It persists for every message
// that isn't stale, and replies with `ctx.reply`.

import type { AppendEntries, AppendEntriesReply, RaftContext, RaftState } from '#harness';

export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): void {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const sendReply = (success: boolean): void => {
    const reply: AppendEntriesReply = { term: state.currentTerm, success };
    ctx.reply(reply);
  };
  if (term < state.currentTerm) {
    sendReply(false);
    return;
  }
  if (term > state.currentTerm) {
    state.currentTerm = term;
    state.votedFor = null;
  }
  state.role = 'follower';
  const isConsistent = prevLogIndex === 0 || state.log[prevLogIndex - 1]?.term === prevLogTerm;
  if (isConsistent) {
    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i];
      const position = prevLogIndex + i;
      if (entry === undefined || state.log[position]?.term === entry.term) continue;
      state.log.splice(position, state.log.length - position, ...entries.slice(i));
      break;
    }
  }
  void ctx.persist();
  if (isConsistent && leaderCommit > state.commitIndex) {
    const newCommitIndex = Math.min(leaderCommit, prevLogIndex + entries.length);
    if (newCommitIndex > state.commitIndex) state.commitIndex = newCommitIndex;
  }
  sendReply(isConsistent);
}
