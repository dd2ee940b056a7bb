// Another correct design: votes are stored by term in `state.own`, and log ends are compared as tuples. The voter
// always persists and then replies with `ctx.reply`. One helper makes all term changes.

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

/** The servers that voted for this server, by term. */
type VotesByTerm = Record<Term, Record<NodeId, true>>;

export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  const [a, b] = [candidate, voter].map(({ lastLogTerm, lastLogIndex }) => [lastLogTerm, lastLogIndex] as const);
  return a === undefined || b === undefined || !isSmaller(a, b);
}

export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): undefined {
  adoptTermIfHigher(state, message.term);
  const voteGranted = mayVote(state, message, ctx);
  if (voteGranted) {
    state.votedFor = message.candidateId;
    resetElectionTimer(ctx);
  }
  void ctx.persist();
  ctx.reply({ term: state.currentTerm, voteGranted });
}

export function startElection(state: RaftState, ctx: RaftContext): void {
  adoptTermIfHigher(state, state.currentTerm + 1);
  state.role = 'candidate';
  state.votedFor = ctx.id;
  void ctx.persist();
  const end = logEnd(state, ctx);
  for (const peer of ctx.peers)
    ctx.send(peer, { type: 'RequestVote', term: state.currentTerm, candidateId: ctx.id, ...end });
  countVote(state, ctx.id, state.currentTerm, ctx);
}

export function onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): void {
  if (adoptTermIfHigher(state, answer.reply.term)) void ctx.persist();
  if (answer.reply.voteGranted) countVote(state, answer.from, answer.request.term, ctx);
}

function countVote(state: RaftState, voter: NodeId, term: Term, ctx: RaftContext): void {
  const votesByTerm = (state.own['ballots'] ??= {}) as VotesByTerm;
  const voters = (votesByTerm[term] ??= {});
  voters[voter] = true;
  const isCandidateInTerm = term === state.currentTerm && state.role === 'candidate' && state.votedFor === ctx.id;
  if (isCandidateInTerm && 2 * Object.keys(voters).length > ctx.peers.length + 1) state.role = 'leader';
}

/** Adopts `term` if it is higher than currentTerm, and returns whether it was. */
function adoptTermIfHigher(state: RaftState, term: Term): boolean {
  if (term <= state.currentTerm) return false;
  Object.assign(state, { currentTerm: term, votedFor: null, role: 'follower', leaderId: null });
  return true;
}

function mayVote(state: RaftState, message: RequestVote, ctx: RaftContext): boolean {
  if (message.term !== state.currentTerm) return false;
  switch (state.votedFor) {
    case null:
    case message.candidateId:
      return isUpToDate(message, logEnd(state, ctx));
    default:
      return false;
  }
}

function isSmaller(a: readonly [Term, number], b: readonly [Term, number]): boolean {
  return a[0] === b[0] ? a[1] < b[1] : a[0] < b[0];
}

function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
  const lastLogIndex = ctx.log.lastIndex(state);
  const lastLogTerm = ctx.log.termAt(state, lastLogIndex) ?? 0;
  return { lastLogTerm, lastLogIndex };
}
