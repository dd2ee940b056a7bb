import {
  resetElectionTimer,
  type LogEnd,
  type RaftContext,
  type RaftState,
  type RequestVote,
  type RequestVoteReply,
  type Term,
} from '#harness';

/** Another correct design: an election is one async function, which polls the others by RPC, first for PreVotes (thesis §9.6) and then for votes. */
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

/** Whether a majority says yes. Later answers still count for their terms. */
function poll(state: RaftState, about: Pick<RequestVote, 'term' | 'preVote'>, ctx: RaftContext): Promise<boolean> {
  const request: RequestVote = { type: 'RequestVote', candidateId: ctx.id, ...endOf(state, ctx), ...about };
  return new Promise((resolve) => {
    let votes = 0;
    const count = (): void => {
      if (2 * ++votes > ctx.peers.length + 1) resolve(true);
    };
    count();
    const answers = ctx.peers.map(async (peer) => {
      const reply = (await ctx.rpc(peer, request, 100)) as RequestVoteReply;
      hearOf(state, reply.term, ctx);
      if (reply.voteGranted) count();
    });
    void Promise.allSettled(answers).then(() => resolve(false));
  });
}

export function onVoteReply(): void {
  // Nothing is sent by `ctx.send`, so no answer comes here.
}

export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {
  const isGood = isUpToDate(message, endOf(state, ctx));
  if (message.preVote === true)
    return { term: state.currentTerm, voteGranted: isGood && message.term > state.currentTerm };
  hearOf(state, message.term, ctx);
  const voteGranted =
    isGood && message.term === state.currentTerm && [null, message.candidateId].includes(state.votedFor);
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

function hearOf(state: RaftState, term: Term, ctx: RaftContext): void {
  if (term <= state.currentTerm) return;
  Object.assign(state, { currentTerm: term, role: 'follower', votedFor: null, leaderId: null });
  void ctx.persist();
}

function endOf(state: RaftState, ctx: RaftContext): LogEnd {
  const lastLogIndex = ctx.log.lastIndex(state);
  return { lastLogIndex, lastLogTerm: ctx.log.termAt(state, lastLogIndex) ?? 0 };
}
