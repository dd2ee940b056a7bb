// Another correct design: the handlers await their writes. The voter checks and records a vote with no `await` in
// between. After its write, the candidate checks its term and role again.

import {
  resetElectionTimer,
  type Answer,
  type LogEnd,
  type RaftContext,
  type RaftState,
  type RequestVote,
  type RequestVoteReply,
} from '#harness';

export async function onRequestVote(
  state: RaftState,
  message: RequestVote,
  ctx: RaftContext,
): Promise<RequestVoteReply> {
  const voteGranted = tryGrantVote(state, message, ctx);
  const { currentTerm } = state;
  if (currentTerm !== ctx.disk['currentTerm'] || voteGranted) await ctx.persist();
  return { term: currentTerm, voteGranted };
}

export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  const indexDifference = candidate.lastLogIndex - voter.lastLogIndex;
  const termDifference = candidate.lastLogTerm - voter.lastLogTerm;
  return termDifference > 0 || (termDifference === 0 && indexDifference >= 0);
}

export async function startElection(state: RaftState, ctx: RaftContext): Promise<void> {
  const term = state.currentTerm + 1;
  Object.assign(state, {
    currentTerm: term,
    role: 'candidate',
    leaderId: null,
    votedFor: ctx.id,
    votesGranted: [ctx.id],
  });
  const end = logEnd(state, ctx);
  await ctx.persist();
  if (state.currentTerm !== term || state.role !== 'candidate') return;
  if (ctx.peers.length === 0) state.role = 'leader';
  for (const peer of ctx.peers) ctx.send(peer, { type: 'RequestVote', term, candidateId: ctx.id, ...end });
}

export async function onVoteReply(
  state: RaftState,
  { from, request, reply }: Answer<RequestVote, RequestVoteReply>,
  ctx: RaftContext,
): Promise<void> {
  if (reply.term > state.currentTerm) {
    adoptTerm(state, reply.term);
    await ctx.persist();
    return;
  }
  const isCurrent = state.role === 'candidate' && request.term === state.currentTerm;
  if (!isCurrent || !reply.voteGranted || state.votesGranted.includes(from)) return;
  state.votesGranted.push(from);
  if (state.votesGranted.length > (ctx.peers.length + 1) / 2) state.role = 'leader';
}

/** Decides whether to grant the vote, and records it. Never awaits, so no other request can interleave. */
function tryGrantVote(state: RaftState, message: RequestVote, ctx: RaftContext): boolean {
  if (message.term < state.currentTerm) return false;
  if (message.term > state.currentTerm) adoptTerm(state, message.term);
  if ((state.votedFor ?? message.candidateId) !== message.candidateId) return false;
  if (!isUpToDate(message, logEnd(state, ctx))) return false;
  state.votedFor = message.candidateId;
  resetElectionTimer(ctx);
  return true;
}

function adoptTerm(state: RaftState, term: number): void {
  state.currentTerm = term;
  state.votedFor = null;
  state.role = 'follower';
  state.leaderId = null;
}

function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
  const last = state.log.at(-1);
  return { lastLogIndex: ctx.log.lastIndex(state), lastLogTerm: last?.term ?? 0 };
}
