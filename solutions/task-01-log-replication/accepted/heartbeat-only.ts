// Another correct design: the leader sends entries only with heartbeats, and `onClientCommand` awaits its write. A
// rejection halves the distance from nextIndex to matchIndex.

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
    state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
    state.matchIndex[peer] = 0;
  }
}

export async function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Promise<void> {
  state.log.push({ term: state.currentTerm, command: message.command });
  await ctx.persist();
}

export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
  const nextIndex = state.nextIndex[peer] ?? 1;
  return {
    type: 'AppendEntries',
    term: state.currentTerm,
    leaderId: ctx.id,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: state.log[nextIndex - 2]?.term ?? 0,
    entries: state.log.slice(nextIndex - 1),
    leaderCommit: state.commitIndex,
  };
}

export function onAppendEntriesReply(
  state: RaftState,
  { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
  ctx: RaftContext,
): void | Promise<void> {
  if (reply.term > state.currentTerm) {
    state.currentTerm = reply.term;
    state.votedFor = null;
    state.role = 'follower';
    return ctx.persist();
  }
  if (state.role !== 'leader' || reply.term !== state.currentTerm || request.term !== reply.term) return;
  const matchIndex = state.matchIndex[from] ?? 0;
  const confirmedIndex = reply.success ? request.prevLogIndex + request.entries.length : matchIndex;
  if (confirmedIndex > matchIndex) {
    state.matchIndex[from] = confirmedIndex;
    state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, confirmedIndex + 1);
  } else if (
    !reply.success &&
    request.prevLogIndex > matchIndex &&
    request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1
  ) {
    state.nextIndex[from] = matchIndex + 1 + Math.floor((request.prevLogIndex - matchIndex) / 2);
  }
}
