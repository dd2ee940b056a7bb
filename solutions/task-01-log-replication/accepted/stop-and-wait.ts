// Another correct design: the leader waits for each follower's reply before it sends more entries. A message has at
// most two entries, and none until the leader has found where the logs agree (thesis §3.5). Heartbeats resend lost
// messages.

import type {
  Answer,
  AppendEntries,
  AppendEntriesReply,
  ClientCommand,
  Index,
  NodeId,
  RaftContext,
  RaftState,
} from '#harness';

const MAX_ENTRIES = 2;

export function becomeLeader(state: RaftState, ctx: RaftContext): void {
  const nextIndex = ctx.log.lastIndex(state) + 1;
  state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, nextIndex]));
  state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));
  state.own['awaited'] = {};
}

/** Returns, for each follower, the prevLogIndex of the request in flight. */
function inFlight(state: RaftState): Record<NodeId, Index | undefined> {
  return state.own['awaited'] as Record<NodeId, Index | undefined>;
}

export function onClientCommand(state: RaftState, { command }: ClientCommand, ctx: RaftContext): void {
  ctx.log.append(state, { command, term: state.currentTerm });
  void ctx.persist();
  for (const peer of ctx.peers) sendIfIdle(state, peer, ctx);
}

function sendIfIdle(state: RaftState, peer: NodeId, ctx: RaftContext): void {
  const isCaughtUp = (state.matchIndex[peer] ?? 0) === ctx.log.lastIndex(state);
  if (inFlight(state)[peer] !== undefined || isCaughtUp) return;
  ctx.send(peer, makeAppendEntries(state, peer, ctx));
}

export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
  const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;
  const isMatchFound = prevLogIndex === (state.matchIndex[peer] ?? 0);
  inFlight(state)[peer] = prevLogIndex;
  return {
    type: 'AppendEntries',
    term: state.currentTerm,
    leaderId: ctx.id,
    prevLogIndex,
    prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
    entries: isMatchFound ? ctx.log.entriesFrom(state, prevLogIndex + 1).slice(0, MAX_ENTRIES) : [],
    leaderCommit: state.commitIndex,
  };
}

export function onAppendEntriesReply(
  state: RaftState,
  { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
  ctx: RaftContext,
): void {
  if (reply.term > state.currentTerm) return stepDown(state, reply, ctx);
  if (state.role !== 'leader' || request.term !== state.currentTerm) return;
  // Ignore late and duplicate replies. Only the reply to the request in flight counts.
  if (inFlight(state)[from] !== request.prevLogIndex) return;
  inFlight(state)[from] = undefined;
  const matchIndex = state.matchIndex[from] ?? 0;
  if (reply.success) {
    const confirmedIndex = Math.max(matchIndex, request.prevLogIndex + request.entries.length);
    state.matchIndex[from] = confirmedIndex;
    state.nextIndex[from] = confirmedIndex + 1;
  } else if (request.prevLogIndex > matchIndex) {
    state.nextIndex[from] = request.prevLogIndex;
  }
  sendIfIdle(state, from, ctx);
}

function stepDown(state: RaftState, reply: AppendEntriesReply, ctx: RaftContext): void {
  state.currentTerm = reply.term;
  state.votedFor = null;
  state.role = 'follower';
  void ctx.persist();
}
