// The proposer counts only the votes for its current ballot, so it stores just the voters' names. `startAccept` stores
// the number of acceptors in state.own. An acceptor replies from a callback when its write finishes.

import type {
  Accept,
  Accepted,
  AcceptorState,
  Ballot,
  Nack,
  NodeId,
  PaxosContext,
  Plain,
  Promised,
  ProposerState,
} from '#harness';

export const chooseValue = (state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain => {
  const votes = promises.flatMap(({ acceptedN: n, acceptedV: v }) => (n === null ? [] : [{ n, v }]));
  const highest = votes.find((vote) => votes.every((other) => ctx.compare(vote.n, other.n) >= 0));
  return highest === undefined ? state.proposal?.v : highest.v;
};

export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {
  const n = state.ballot as Ballot;
  const message: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
  state.votes = {};
  state.own['asked'] = ctx.peers.length;
  for (const acceptor of ctx.peers) ctx.send(acceptor, message);
}

export function onAccept(state: AcceptorState, message: Accept, ctx: PaxosContext): Nack | undefined {
  const { n, v } = message;
  const { request } = ctx;
  if (state.promised !== null && ctx.compare(state.promised, n) > 0)
    return { type: 'nack', n, promised: state.promised };
  state.promised = n;
  [state.acceptedN, state.acceptedV] = [n, v];
  void ctx.persist().then(() => ctx.reply({ type: 'accepted', n, v } satisfies Accepted, request));
  return undefined;
}

export function onAccepted(
  state: ProposerState,
  { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
  ctx: PaxosContext,
): void {
  if (state.ballot === null || ctx.compare(state.ballot, n) !== 0 || state.chosen) return;
  state.votes[from] = true;
  if (Object.keys(state.votes).length > (state.own['asked'] as number) / 2) {
    ctx.decide(v);
    state.chosen = { v };
  }
}
