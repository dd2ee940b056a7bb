// Another correct design: the leader uses the hints in a rejection to skip a whole term at once (Raft §5.3).

import type {
  Answer,
  AppendEntries,
  AppendEntriesReply,
  ClientCommand,
  Index,
  NodeId,
  RaftContext,
  RaftState,
  Term,
} from '#harness';

export function becomeLeader(state: RaftState, ctx: RaftContext): void {
  state.nextIndex = {};
  state.matchIndex = {};
  for (const peer of ctx.peers) {
    state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
    state.matchIndex[peer] = 0;
  }
}

export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
  ctx.log.append(state, { term: state.currentTerm, command: message.command });
  void ctx.persist();
  for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
}

export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
  const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;
  return {
    type: 'AppendEntries',
    term: state.currentTerm,
    leaderId: ctx.id,
    prevLogIndex,
    prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,
    entries: ctx.log.entriesFrom(state, prevLogIndex + 1),
    leaderCommit: state.commitIndex,
  };
}

export function onAppendEntriesReply(
  state: RaftState,
  { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
  ctx: RaftContext,
): void {
  if (reply.term > state.currentTerm) {
    state.role = 'follower';
    state.currentTerm = reply.term;
    state.votedFor = null;
    void ctx.persist();
  } else if (state.role === 'leader' && request.term === state.currentTerm) {
    const matchIndex = state.matchIndex[from] ?? 0;
    if (reply.success) {
      const confirmedIndex = request.prevLogIndex + request.entries.length;
      if (confirmedIndex > matchIndex) state.matchIndex[from] = confirmedIndex;
      if (confirmedIndex >= (state.nextIndex[from] ?? 1)) state.nextIndex[from] = confirmedIndex + 1;
    } else if (request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1 && request.prevLogIndex > matchIndex) {
      const hintedIndex = nextIndexFromHints(state, request.prevLogIndex, reply, ctx);
      state.nextIndex[from] = Math.min(request.prevLogIndex, Math.max(matchIndex + 1, hintedIndex));
      ctx.send(from, makeAppendEntries(state, from, ctx));
    }
  }
}

/**
 * Returns the nextIndex that the hints suggest: just after the leader's last entry of the conflicting term, or
 * `conflictIndex` if the leader has no such entry.
 */
function nextIndexFromHints(
  state: RaftState,
  rejectedIndex: Index,
  reply: AppendEntriesReply,
  ctx: RaftContext,
): Index {
  if (reply.conflictIndex === undefined) return rejectedIndex;
  const last =
    reply.conflictTerm === undefined ? undefined : lastIndexOfTerm(state, reply.conflictTerm, rejectedIndex, ctx);
  return last === undefined ? reply.conflictIndex : last + 1;
}

function lastIndexOfTerm(state: RaftState, term: Term, upTo: Index, ctx: RaftContext): Index | undefined {
  for (let index = upTo; index > 0; index--) if (ctx.log.termAt(state, index) === term) return index;
  return undefined;
}
