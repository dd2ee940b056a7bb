// PreVote: a timeout only opens a poll, and the term rises once a majority supports it.
// Granting a vote, a new term, or word from a leader ends the poll.
import { resetElectionTimer } from '#harness';
import type { Answer, LogEnd, NodeId, RaftContext, RaftState, RequestVote, RequestVoteReply, Term } from '#harness';

interface Poll {
  readonly term: Term;
  readonly heardAtMs: number;
  readonly supporters: NodeId[];
}

function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
  const lastLogIndex = ctx.log.lastIndex(state);
  return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
}

function enterTerm(state: RaftState, term: Term): void {
  state.currentTerm = term;
  state.role = 'follower';
  state.votedFor = null;
  state.leaderId = null;
  state.votesGranted = [];
  delete state.own['poll'];
}

/** Adds the voter, and returns whether the voters are now a majority. */
function tally(voters: NodeId[], voter: NodeId, ctx: RaftContext): boolean {
  if (!voters.includes(voter)) voters.push(voter);
  return 2 * voters.length > ctx.peers.length + 1;
}

function requestFor(state: RaftState, term: Term, ctx: RaftContext): RequestVote {
  return { type: 'RequestVote', term, candidateId: ctx.id, ...logEnd(state, ctx) };
}

function campaign(state: RaftState, ctx: RaftContext): void {
  enterTerm(state, state.currentTerm + 1);
  state.role = 'candidate';
  state.votedFor = ctx.id;
  void ctx.persist();
  resetElectionTimer(ctx);
  for (const peer of ctx.peers) ctx.send(peer, requestFor(state, state.currentTerm, ctx));
  if (tally(state.votesGranted, ctx.id, ctx)) state.role = 'leader';
}

function countSupport(state: RaftState, supporter: NodeId, term: Term, ctx: RaftContext): void {
  const poll = state.own['poll'] as Poll | undefined;
  if (poll === undefined || poll.term !== term || term !== state.currentTerm + 1) return;
  if (state.role === 'leader' || state.heardAtMs !== poll.heardAtMs) return;
  if (tally(poll.supporters, supporter, ctx)) campaign(state, ctx);
}

export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  return (candidate.lastLogTerm - voter.lastLogTerm || candidate.lastLogIndex - voter.lastLogIndex) >= 0;
}

export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
  const isNewTerm = message.term > state.currentTerm;
  const hasGoodLog = isUpToDate(message, logEnd(state, ctx));
  if (message.preVote === true) return { term: state.currentTerm, voteGranted: isNewTerm && hasGoodLog };

  if (isNewTerm) enterTerm(state, message.term);
  const mayVote = state.votedFor === message.candidateId || state.votedFor === null;
  const voteGranted = message.term === state.currentTerm && mayVote && hasGoodLog;
  if (voteGranted) {
    state.votedFor = message.candidateId;
    delete state.own['poll'];
    resetElectionTimer(ctx);
  }
  if (isNewTerm || voteGranted) void ctx.persist();
  return { term: state.currentTerm, voteGranted };
}

export function startElection(state: RaftState, ctx: RaftContext): void {
  const poll: Poll = { term: state.currentTerm + 1, heardAtMs: state.heardAtMs, supporters: [] };
  state.own['poll'] = poll;
  for (const peer of ctx.peers) ctx.send(peer, { ...requestFor(state, poll.term, ctx), preVote: true });
  countSupport(state, ctx.id, poll.term, ctx);
}

export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
  const { from, request, reply } = answer;
  if (reply.term > state.currentTerm) {
    enterTerm(state, reply.term);
    void ctx.persist();
    return;
  }
  if (!reply.voteGranted) return;
  if (request.preVote === true) {
    countSupport(state, from, request.term, ctx);
  } else if (state.role === 'candidate' && request.term === state.currentTerm) {
    if (tally(state.votesGranted, from, ctx)) state.role = 'leader';
  }
}
