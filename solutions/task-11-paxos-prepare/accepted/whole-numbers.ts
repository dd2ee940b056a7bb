// A ballot is an integer. Once a majority has promised, the proposer waits briefly for more promises, and passes them
// all to phase 2. `startPrepare` stores the size of a majority in state.own.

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

/** Each proposer owns one ballot in every round of this size. */
const ROUND_SIZE = 100;

export const compareBallots = (a: Ballot, b: Ballot): number => Number(a) - Number(b);

/** Returns the smallest number above `highest` that equals the proposer's number modulo ROUND_SIZE. */
export function nextBallot(highest: Ballot | null, id: string): Ballot {
  const own = Number(id.slice(1));
  const highestKnown = highest === null ? 0 : Number(highest);
  const inSameRound = highestKnown - (highestKnown % ROUND_SIZE) + own;
  return inSameRound > highestKnown ? inSameRound : inSameRound + ROUND_SIZE;
}

export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
  state.own['majority'] = (ctx.peers.length >> 1) + 1;
  const n = nextBallot(state.lastBallot, ctx.id);
  state.lastBallot = state.ballot = n;
  state.promises = {};
  ctx.setTimer('retry', 150 + Math.floor(ctx.random() * 150));
  void ctx.persist().then(() => {
    for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
  });
}

export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): Nack | undefined {
  if (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };
  const { acceptedN, acceptedV } = state;
  if (n !== state.promised) {
    state.promised = n;
    void ctx.persist();
  }
  ctx.reply({ type: 'promise', n, acceptedN, acceptedV } satisfies PromiseReply);
  return undefined;
}

export async function onPromise(
  state: ProposerState,
  { from, request, reply }: From<Prepare, PromiseReply>,
  ctx: PaxosContext,
): Promise<readonly Promised[] | undefined> {
  if (request.n !== state.ballot || state.promises[from] !== undefined) return undefined;
  state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
  const majority = state.own['majority'] as number;
  if (Object.keys(state.promises).length !== majority) return undefined;
  await ctx.after(3);
  return request.n === state.ballot ? Object.values(state.promises) : undefined;
}

export function onNack(
  state: ProposerState,
  { request, reply }: From<Prepare | Accept, Nack>,
  ctx: PaxosContext,
): void {
  state.lastBallot = Math.max(Number(state.lastBallot ?? 0), Number(reply.promised));
  if (request.n !== state.ballot) return;
  state.ballot = null;
  ctx.setTimer('retry', 20 + Math.floor(ctx.random() * 200));
}
