// Another correct design: nextIndex is the first entry that has not been sent yet. It advances with every message, even
// a retry. The leader detects a lost message when the follower rejects the next heartbeat.

import type {
  Answer,
  AppendEntries,
  AppendEntriesReply,
  ClientCommand,
  NodeId,
  RaftContext,
  RaftState,
} from '#harness';

export function becomeLeader(state: RaftState, ctx: RaftContext): void {
  for (const peer of ctx.peers) {
    state.matchIndex[peer] = 0;
    state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
  }
}

export function onClientCommand(state: RaftState, { command }: ClientCommand, ctx: RaftContext): void {
  ctx.log.append(state, { term: state.currentTerm, command });
  for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
  void ctx.persist();
}

export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
  const nextIndex = state.nextIndex[peer] as number;
  state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
  return {
    type: 'AppendEntries',
    term: state.currentTerm,
    leaderId: ctx.id,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: ctx.log.termAt(state, nextIndex - 1) as number,
    entries: ctx.log.entriesFrom(state, nextIndex),
    leaderCommit: state.commitIndex,
  };
}

export function onAppendEntriesReply(
  state: RaftState,
  { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
  ctx: RaftContext,
): void {
  if (reply.term > state.currentTerm) {
    state.currentTerm = reply.term;
    state.votedFor = null;
    state.role = 'follower';
    void ctx.persist();
  }
  if (state.role !== 'leader' || request.term !== state.currentTerm) return;
  const matchIndex = state.matchIndex[from] as number;
  if (reply.success) {
    state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
  } else if (request.prevLogIndex > matchIndex) {
    state.nextIndex[from] = request.prevLogIndex;
    ctx.send(from, makeAppendEntries(state, from, ctx));
  }
}
