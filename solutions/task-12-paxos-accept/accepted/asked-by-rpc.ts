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

/**
 * Another correct design: acceptors are asked by RPC, and each branch counts its own answer. A refusal is
 * left to the next attempt, which will be told of the higher ballot.
 */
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
  // A second copy of the same request: the first one has its answer, or gets it when the write is done.
  if (state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0) return undefined;
  Object.assign(state, { promised: n, acceptedN: n, acceptedV: v });
  await ctx.persist();
  return { type: 'accepted', n, v };
}

/** For each ballot, who has accepted it. Ballots may be objects, so they lie in a list; its order must not tell in which order votes came. */
export function onAccepted(
  state: ProposerState,
  { from, n, v }: { readonly from: NodeId; readonly n: Ballot; readonly v: Plain },
  ctx: PaxosContext,
): void {
  if (state.chosen !== null) return;
  const tallies = (state.votes['tallies'] ?? []) as readonly { readonly n: Ballot; readonly by: readonly NodeId[] }[];
  const known = tallies.find((tally) => ctx.compare(tally.n, n) === 0)?.by ?? [];
  const by = [...new Set([...known, from])].sort();
  state.votes['tallies'] = [...tallies.filter((tally) => ctx.compare(tally.n, n) !== 0), { n, by }].sort((a, b) =>
    ctx.compare(a.n, b.n),
  );
  if (2 * by.length <= ctx.peers.length) return;
  state.chosen = { v };
  ctx.decide(v);
}
