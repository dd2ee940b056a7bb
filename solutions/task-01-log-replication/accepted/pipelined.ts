// Another correct design: after a follower's first success, nextIndex advances with each message sent, without waiting
// for the reply (thesis §10.2.2). A rejection resets nextIndex to matchIndex + 1 and turns pipelining off.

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
  const nextIndex = ctx.log.lastIndex(state) + 1;
  state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, nextIndex]));
  state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
  state.own['streaming'] = [];
}

/** Returns the followers that get new entries before they have replied to earlier ones. */
const streamingPeers = (state: RaftState): readonly NodeId[] => state.own['streaming'] as NodeId[];

function setStreaming(state: RaftState, peer: NodeId, isStreaming: boolean): void {
  const others = streamingPeers(state).filter((other) => other !== peer);
  state.own['streaming'] = isStreaming ? [...others, peer] : others;
}

export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
  ctx.log.append(state, { term: state.currentTerm, command: message.command });
  for (const peer of streamingPeers(state)) ctx.send(peer, makeAppendEntries(state, peer, ctx));
  void ctx.persist();
}

export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
  const lastIndex = ctx.log.lastIndex(state);
  const nextIndex = state.nextIndex[peer] ?? lastIndex + 1;
  if (streamingPeers(state).includes(peer)) state.nextIndex[peer] = lastIndex + 1;
  return {
    type: 'AppendEntries',
    term: state.currentTerm,
    leaderId: ctx.id,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: ctx.log.termAt(state, nextIndex - 1) ?? 0,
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
    Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });
    void ctx.persist();
    return;
  }
  if (state.role !== 'leader' || request.term !== state.currentTerm) return;
  const matchIndex = state.matchIndex[from] ?? 0;
  if (reply.success) {
    state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
    state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);
    setStreaming(state, from, true);
    return;
  }
  if (request.prevLogIndex <= matchIndex) return;
  if (streamingPeers(state).includes(from)) {
    setStreaming(state, from, false);
    state.nextIndex[from] = matchIndex + 1;
  } else if (request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1) {
    state.nextIndex[from] = request.prevLogIndex;
  } else {
    return;
  }
  ctx.send(from, makeAppendEntries(state, from, ctx));
}
