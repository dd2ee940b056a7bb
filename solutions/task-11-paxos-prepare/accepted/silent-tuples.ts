// Ballots are tuples, and names are compared by number, so C11 is above C2. A proposer stays in the highest known round
// if its name is the higher one. Acceptors send no nacks, and repeat a promise for a duplicate prepare. Handlers await
// their writes.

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

type Tuple = readonly [round: number, id: string];

export function compareBallots(a: Ballot, b: Ballot): number {
  const [[roundA, idA], [roundB, idB]] = [a as Tuple, b as Tuple];
  return roundA - roundB || numberOf(idA) - numberOf(idB);
}

const numberOf = (id: string): number => Number(id.slice(1));

export function nextBallot(highest: Ballot | null, id: string): Ballot {
  const [round, highestId] = (highest ?? [1, '']) as Tuple;
  return [numberOf(id) > numberOf(highestId) ? round : round + 1, id];
}

export async function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<void> {
  const n = nextBallot(state.lastBallot, ctx.id);
  Object.assign(state, { lastBallot: n, ballot: n, promises: {} });
  ctx.setTimer('retry', 80 + Math.floor(120 * ctx.random()));
  await ctx.persist();
  // Another attempt may have started during the write.
  if (state.ballot === null || compareBallots(state.ballot, n) !== 0) return;
  for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
}

export async function onPrepare(
  state: AcceptorState,
  message: Prepare,
  ctx: PaxosContext,
): Promise<PromiseReply | undefined> {
  if (isBelow(message.n, state.promised)) return undefined;
  state.promised = message.n;
  const { acceptedN, acceptedV } = state;
  await ctx.persist();
  return { type: 'promise', n: message.n, acceptedN, acceptedV };
}

export function onPromise(
  state: ProposerState,
  { from, reply }: From<Prepare, PromiseReply>,
  ctx: PaxosContext,
): readonly Promised[] | undefined {
  const isCurrent = state.ballot !== null && compareBallots(reply.n, state.ballot) === 0;
  if (!isCurrent || from in state.promises) return undefined;
  const previousCount = Object.keys(state.promises).length;
  state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };
  const isMajority = (count: number): boolean => 2 * count > ctx.peers.length;
  return isMajority(previousCount + 1) && !isMajority(previousCount) ? Object.values(state.promises) : undefined;
}

/** Only task 12's code sends nacks. The proposer keeps its ballot, because a majority may still accept it. */
export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, _ctx: PaxosContext): void {
  if (!isBelow(reply.promised, state.lastBallot)) state.lastBallot = reply.promised;
}

function isBelow(n: Ballot, other: Ballot | null): boolean {
  return other !== null && compareBallots(n, other) < 0;
}
