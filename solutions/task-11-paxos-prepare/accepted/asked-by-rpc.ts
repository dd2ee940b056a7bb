// The proposer requests promises with ctx.rpc, from all acceptors in parallel. `startPrepare` resolves to the promises
// as soon as a majority has replied. A nack makes the proposer abandon its ballot.

import type {
  Accept,
  AcceptorState,
  Ballot,
  From,
  Nack,
  PaxosContext,
  Prepare,
  Promised,
  PromiseReply,
  ProposerState,
} from '#harness';

interface RoundBallot {
  readonly round: number;
  readonly id: string;
}

export function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<readonly Promised[] | undefined> {
  const n = nextBallot(state.lastBallot, ctx.id);
  state.lastBallot = n;
  state.ballot = n;
  state.promises = {};
  void ctx.persist();
  ctx.setTimer('retry', 250 + Math.floor(ctx.random() * 250));
  const request: Prepare = { type: 'prepare', n };
  return new Promise((resolve) => {
    const calls = ctx.peers.map(async (from) => {
      const reply = (await ctx.rpc(from, request, 200).catch(() => undefined)) as PromiseReply | Nack | undefined;
      if (reply?.type === 'nack') onNack(state, { from, request, reply }, ctx);
      if (reply?.type !== 'promise') return;
      const promises = recordPromise(state, { from, request, reply }, ctx);
      if (promises) resolve(promises);
    });
    // If all calls end without a majority, the attempt has failed.
    void Promise.all(calls).then(() => resolve(undefined));
  });
}

export function onPromise(): undefined {
  // Never called: each promise arrives as the result of its RPC.
}

function recordPromise(
  state: ProposerState,
  { from, request, reply }: From<Prepare, PromiseReply>,
  ctx: PaxosContext,
): readonly Promised[] | undefined {
  // The proposer may have abandoned this ballot during the RPC.
  if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return undefined;
  const others = Object.values(state.promises).filter((promise) => promise.from !== from);
  if (2 * others.length > ctx.peers.length || others.length < Object.keys(state.promises).length) return undefined;
  state.promises = { ...state.promises, [from]: { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV } };
  return 2 * (others.length + 1) > ctx.peers.length ? Object.values(state.promises) : undefined;
}

export function onNack(
  state: ProposerState,
  { request, reply }: From<Prepare | Accept, Nack>,
  ctx: PaxosContext,
): void {
  if (state.lastBallot === null || compareBallots(reply.promised, state.lastBallot) > 0)
    state.lastBallot = reply.promised;
  if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return;
  state.ballot = null;
  ctx.setTimer('retry', 50 + Math.floor(ctx.random() * 250));
}

export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack {
  const order = state.promised === null ? 1 : compareBallots(n, state.promised);
  if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };
  if (order > 0) {
    state.promised = n;
    void ctx.persist();
  }
  return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };
}

export function compareBallots(a: Ballot, b: Ballot): number {
  const [left, right] = [a as RoundBallot, b as RoundBallot];
  if (left.round === right.round) return left.id === right.id ? 0 : left.id > right.id ? 1 : -1;
  return left.round > right.round ? 1 : -1;
}

export function nextBallot(highest: Ballot | null, id: string): Ballot {
  return { id, round: 1 + ((highest as RoundBallot | null)?.round ?? 0) };
}
