// Another correct design: PreVote (thesis §9.6). A server first asks whether it could win, and starts a new term only
// if a majority agrees. A PreVote request changes nothing at the voter.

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

/** How long after the leader's last message a follower still considers that leader alive. */
const LEADER_TIMEOUT_MS = 150;

/** The term that this server would start, and the servers that would vote for it. */
interface PreVoteRound {
  readonly term: Term;
  readonly voters: readonly NodeId[];
}

export const isUpToDate = (candidate: LogEnd, voter: LogEnd): boolean =>
  candidate.lastLogTerm > voter.lastLogTerm ||
  (candidate.lastLogTerm === voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex);

export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
  if (message.preVote === true) {
    const voteGranted =
      message.term > state.currentTerm && !hasLeader(state, ctx) && isUpToDate(message, logEnd(state, ctx));
    return { term: state.currentTerm, voteGranted };
  }
  if (message.term < state.currentTerm) return { term: state.currentTerm, voteGranted: false };
  const isHigherTerm = message.term > state.currentTerm;
  if (isHigherTerm) adoptTerm(state, message.term);
  const canVote = state.votedFor === null || state.votedFor === message.candidateId;
  const voteGranted = canVote && isUpToDate(message, logEnd(state, ctx));
  if (voteGranted) {
    state.votedFor = message.candidateId;
    resetElectionTimer(ctx);
  }
  if (isHigherTerm || voteGranted) void ctx.persist();
  return { term: state.currentTerm, voteGranted };
}

export function startElection(state: RaftState, ctx: RaftContext): void {
  state.role = 'follower';
  state.leaderId = null;
  const term = state.currentTerm + 1;
  if (isMajority([ctx.id], ctx)) {
    becomeCandidate(state, term, ctx);
    return;
  }
  state.own['canvass'] = { term, voters: [ctx.id] } satisfies PreVoteRound;
  requestVotes(state, { term, preVote: true }, ctx);
}

export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
  const { from, request, reply } = answer;
  if (reply.term > state.currentTerm) {
    adoptTerm(state, reply.term);
    void ctx.persist();
    return;
  }
  if (!reply.voteGranted) return;
  if (request.preVote === true) countPreVote(state, from, request.term, ctx);
  else if (state.role === 'candidate' && request.term === state.currentTerm) countVote(state, from, ctx);
}

function countPreVote(state: RaftState, from: NodeId, term: Term, ctx: RaftContext): void {
  const round = state.own['canvass'] as PreVoteRound | undefined;
  if (round?.term !== term || term !== state.currentTerm + 1 || hasLeader(state, ctx)) return;
  const voters = [...new Set([...round.voters, from])];
  if (!isMajority(voters, ctx)) {
    state.own['canvass'] = { term, voters } satisfies PreVoteRound;
    return;
  }
  delete state.own['canvass'];
  becomeCandidate(state, term, ctx);
}

/** Starts the real election. In a cluster of one server, the candidate wins at once. */
function becomeCandidate(state: RaftState, term: Term, ctx: RaftContext): void {
  adoptTerm(state, term);
  state.role = 'candidate';
  state.votedFor = ctx.id;
  state.votesGranted = [ctx.id];
  void ctx.persist();
  requestVotes(state, { term }, ctx);
  if (isMajority(state.votesGranted, ctx)) state.role = 'leader';
}

function countVote(state: RaftState, from: NodeId, ctx: RaftContext): void {
  if (!state.votesGranted.includes(from)) state.votesGranted.push(from);
  if (isMajority(state.votesGranted, ctx)) state.role = 'leader';
}

function requestVotes(state: RaftState, fields: Pick<RequestVote, 'term' | 'preVote'>, ctx: RaftContext): void {
  const message: RequestVote = { type: 'RequestVote', candidateId: ctx.id, ...logEnd(state, ctx), ...fields };
  for (const peer of ctx.peers) ctx.send(peer, message);
}

const isMajority = (voters: readonly NodeId[], ctx: RaftContext): boolean => 2 * voters.length > ctx.peers.length + 1;

/** Whether this server is the leader, or has heard from the leader recently. */
function hasLeader(state: RaftState, ctx: RaftContext): boolean {
  return state.role === 'leader' || (state.leaderId !== null && ctx.now() - state.heardAtMs < LEADER_TIMEOUT_MS);
}

function adoptTerm(state: RaftState, term: Term): void {
  state.currentTerm = term;
  state.votedFor = null;
  state.leaderId = null;
  state.role = 'follower';
}

function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
  const lastLogIndex = ctx.log.lastIndex(state);
  return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
}
