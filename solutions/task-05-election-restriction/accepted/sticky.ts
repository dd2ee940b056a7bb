// Another correct design: leader stickiness (thesis §4.2.3). A server that has just heard from a leader rejects a
// RequestVote, and doesn't adopt its term. The leader does the same, and learns of higher terms from replies. Votes are
// counted in a set that only `startElection` creates.

import {
  resetElectionTimer,
  type Answer,
  type LogEnd,
  type NodeId,
  type RaftContext,
  type RaftState,
  type RequestVote,
  type RequestVoteReply,
  type Term,
} from '#harness';

/** No election timer fires sooner than this after a message from the leader. */
const ELECTION_TIMEOUT_MS_MIN = 150;

export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  if (candidate.lastLogTerm > voter.lastLogTerm) return true;
  if (candidate.lastLogTerm < voter.lastLogTerm) return false;
  return candidate.lastLogIndex >= voter.lastLogIndex;
}

export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
  const rejection: RequestVoteReply = { term: state.currentTerm, voteGranted: false };
  const { term, candidateId } = message;
  if (term < state.currentTerm || hasLiveLeader(state, ctx)) return rejection;
  if (term > state.currentTerm) {
    stepDown(state, term);
    void ctx.persist();
  }
  if (state.votedFor !== null && state.votedFor !== candidateId) return { term, voteGranted: false };
  if (!isUpToDate(message, logEnd(state, ctx))) return { term, voteGranted: false };
  if (state.votedFor === null) {
    state.votedFor = candidateId;
    void ctx.persist();
  }
  resetElectionTimer(ctx);
  return { term, voteGranted: true };
}

export function startElection(state: RaftState, ctx: RaftContext): void {
  const isAlone = ctx.peers.length === 0;
  state.role = isAlone ? 'leader' : 'candidate';
  state.currentTerm++;
  state.votedFor = ctx.id;
  state.own['voters'] = new Set([ctx.id]);
  state.leaderId = null;
  void ctx.persist();
  const message: RequestVote = {
    type: 'RequestVote',
    term: state.currentTerm,
    candidateId: ctx.id,
    ...logEnd(state, ctx),
  };
  ctx.peers.forEach((peer) => ctx.send(peer, message));
}

export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
  const { from, request, reply } = answer;
  if (reply.term > state.currentTerm) {
    stepDown(state, reply.term);
    void ctx.persist();
  } else if (state.role === 'candidate' && reply.voteGranted && request.term === state.currentTerm) {
    const voters = (state.own['voters'] as Set<NodeId>).add(from);
    if (voters.size >= Math.floor((ctx.peers.length + 1) / 2) + 1) state.role = 'leader';
  }
}

function hasLiveLeader(state: RaftState, ctx: RaftContext): boolean {
  if (state.role === 'leader') return true;
  if (state.leaderId === null) return false;
  return ctx.now() - state.heardAtMs < ELECTION_TIMEOUT_MS_MIN;
}

function stepDown(state: RaftState, term: Term): void {
  Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
}

function logEnd(state: RaftState, { log }: RaftContext): LogEnd {
  const lastLogIndex = log.lastIndex(state);
  return { lastLogIndex, lastLogTerm: log.termAt(state, lastLogIndex) ?? 0 };
}
