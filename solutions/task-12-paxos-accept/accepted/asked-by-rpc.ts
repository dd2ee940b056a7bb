// The proposer sends accept requests with ctx.rpc, and passes each vote to `onAccepted` itself. Acceptors send no
// nacks, so the proposer learns of a higher ballot only in its next attempt.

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

export async function startAccept(
  state: ProposerState,
  promises: readonly Promised[],
  ctx: PaxosContext,
): Promise<void> {
  const n = state.ballot;
  if (n === null) return;
  const request: Accept = { type: 'accept', n, v: chooseValue(state, promises, ctx) };
  await Promise.all(
    ctx.peers.map(async (from) => {
      const reply = (await ctx.rpc(from, request, 300).catch(() => undefined)) as Accepted | Nack | undefined;
      if (reply?.type === 'accepted') onAccepted(state, { from, n, v: request.v }, ctx);
    }),
  );
}

export function chooseValue(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Plain {
  const accepted = promises.filter(({ acceptedN }) => acceptedN !== null);
  const [highest] = accepted.sort((a, b) => ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot));
  return highest ? highest.acceptedV : state.proposal?.v;
}

export async function onAccept(
  state: AcceptorState,
  { n, v }: Accept,
  ctx: PaxosContext,
): Promise<Accepted | undefined> {
  const { promised } = state;
  const mayAccept = promised === null || ctx.compare(promised, n) <= 0;
  if (!mayAccept) return undefined;
  // Ignore a duplicate request. The first copy has its reply, or gets it when the write finishes.
  if (state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0) return undefined;
  Object.assign(state, { promised: n, acceptedN: n, acceptedV: v });
  await ctx.persist();
  return { type: 'accepted', n, v };
}

/**
 * Keeps the voters of each ballot. The tallies are an array, because a ballot may be an object. They are sorted, so
 * that the state doesn't depend on the order in which votes arrive.
 */
export function onAccepted(
  state: ProposerState,
  { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
  ctx: PaxosContext,
): void {
  if (state.chosen !== null) return;
  const tallies = (state.votes['tallies'] ?? []) as readonly { readonly n: Ballot; readonly by: readonly NodeId[] }[];
  const previousVoters = tallies.find((tally) => ctx.compare(tally.n, n) === 0)?.by ?? [];
  const by = [...new Set([...previousVoters, from])].sort();
  state.votes['tallies'] = [...tallies.filter((tally) => ctx.compare(tally.n, n) !== 0), { n, by }].sort((a, b) =>
    ctx.compare(a.n, b.n),
  );
  if (2 * by.length <= ctx.peers.length) return;
  state.chosen = { v };
  ctx.decide(v);
}
