// Another correct design: an election is one async function. It polls the peers by RPC, first for pre-votes (thesis
// §9.6) and then for votes.

import {
  resetElectionTimer,
  type LogEnd,
  type RaftContext,
  type RaftState,
  type RequestVote,
  type RequestVoteReply,
  type Term,
} from '#harness';

export async function startElection(state: RaftState, ctx: RaftContext): Promise<void> {
  if (state.own['isCanvassing'] === true) return;
  const term = state.currentTerm + 1;
  state.own['isCanvassing'] = true;
  const wouldWin = await poll(state, { term, preVote: true }, ctx);
  delete state.own['isCanvassing'];
  if (!wouldWin || state.currentTerm >= term || state.role === 'leader') return;
  Object.assign(state, { currentTerm: term, role: 'candidate', votedFor: ctx.id, leaderId: null });
  void ctx.persist();
  const hasWon = await poll(state, { term }, ctx);
  if (hasWon && state.currentTerm === term) state.role = 'leader';
}

/** Resolves to whether a majority grants the request. Later replies can still raise the term. */
function poll(state: RaftState, fields: Pick<RequestVote, 'term' | 'preVote'>, ctx: RaftContext): Promise<boolean> {
  const request: RequestVote = { type: 'RequestVote', candidateId: ctx.id, ...logEnd(state, ctx), ...fields };
  return new Promise((resolve) => {
    let votes = 0;
    const count = (): void => {
      if (2 * ++votes > ctx.peers.length + 1) resolve(true);
    };
    count();
    const replies = ctx.peers.map(async (peer) => {
      const reply = (await ctx.rpc(peer, request, 100)) as RequestVoteReply;
      adoptTermIfHigher(state, reply.term, ctx);
      if (reply.voteGranted) count();
    });
    void Promise.allSettled(replies).then(() => resolve(false));
  });
}

export function onVoteReply(): void {
  // All replies arrive through `ctx.rpc`.
}

export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
  const isLogUpToDate = isUpToDate(message, logEnd(state, ctx));
  if (message.preVote === true)
    return { term: state.currentTerm, voteGranted: isLogUpToDate && message.term > state.currentTerm };
  adoptTermIfHigher(state, message.term, ctx);
  const voteGranted =
    isLogUpToDate && message.term === state.currentTerm && [null, message.candidateId].includes(state.votedFor);
  if (voteGranted) {
    state.votedFor = message.candidateId;
    void ctx.persist();
    resetElectionTimer(ctx);
  }
  return { term: state.currentTerm, voteGranted };
}

export function isUpToDate(candidate: LogEnd, voter: LogEnd): boolean {
  return (candidate.lastLogTerm - voter.lastLogTerm || candidate.lastLogIndex - voter.lastLogIndex) >= 0;
}

function adoptTermIfHigher(state: RaftState, term: Term, ctx: RaftContext): void {
  if (term <= state.currentTerm) return;
  Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
  void ctx.persist();
}

function logEnd(state: RaftState, ctx: RaftContext): LogEnd {
  const lastLogIndex = ctx.log.lastIndex(state);
  return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
}
