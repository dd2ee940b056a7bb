// Retries each accept request in its own RPC loop, so onHeartbeat does nothing. It stores a result for every request,
// as in Paxos Made Moderately Complex §2, so requests may execute out of `seq` order. The leader replies at once to a
// retry of an executed request.

import type {
  AcceptedSlot,
  AcceptSlot,
  ApplyResult,
  Ballot,
  Command,
  Decide,
  From,
  MultiPaxosContext,
  Nack,
  NodeId,
  PrepareSlots,
  PromiseSlots,
  ReplicaState,
  Slot,
  SlotVote,
} from '#harness';

const majority = (ctx: MultiPaxosContext): number => Math.floor((ctx.peers.length + 1) / 2) + 1;

function highestSeen(state: ReplicaState, ctx: MultiPaxosContext): Ballot | null {
  const seen = (state.own['heard'] ?? null) as Ballot | null;
  if (seen === null) return state.promised;
  if (state.promised === null) return seen;
  return ctx.compare(seen, state.promised) > 0 ? seen : state.promised;
}

function firstUnknown(state: ReplicaState): Slot {
  let slot = 1;
  while (state.chosen[slot] !== undefined) slot++;
  return slot;
}

function votesIn(state: ReplicaState, from: Slot, to = Infinity): SlotVote[] {
  return Object.entries(state.accepted)
    .map(([slot, vote]) => ({ slot: Number(slot), n: vote.n, v: vote.v }))
    .filter(({ slot }) => slot >= from && slot <= to);
}

const isLeaderOf = (state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean =>
  state.role === 'leader' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;

export async function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
  const n = ctx.nextBallot(highestSeen(state, ctx));
  state.role = 'candidate';
  state.ballot = n;
  state.promised = n;
  state.fromSlot = firstUnknown(state);
  state.promises = {};
  state.votes = {};
  const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot };
  const ownVotes = votesIn(state, state.fromSlot);
  await ctx.persist();
  await Promise.all([
    onPromise(state, { from: ctx.id, request, reply: { type: 'promise', n, accepted: ownVotes } }, ctx),
    ...ctx.peers.map(async (peer) => {
      const reply = (await ctx.rpc(peer, request).catch(() => undefined)) as PromiseSlots | Nack | undefined;
      if (reply?.type === 'promise') await onPromise(state, { from: peer, request, reply }, ctx);
      if (reply?.type === 'nack') onBallot(state, reply.promised, ctx);
    }),
  ]);
}

export async function onPrepare(
  state: ReplicaState,
  { n, fromSlot, toSlot }: PrepareSlots,
  ctx: MultiPaxosContext,
): Promise<PromiseSlots | Nack> {
  if (state.promised !== null && ctx.compare(n, state.promised) < 0)
    return { type: 'nack', n, promised: state.promised };
  onBallot(state, n, ctx);
  state.promised = n;
  const accepted = votesIn(state, fromSlot, toSlot);
  await ctx.persist();
  return { type: 'promise', n, accepted };
}

export async function onPromise(
  state: ReplicaState,
  { from, request, reply }: From<PrepareSlots, PromiseSlots>,
  ctx: MultiPaxosContext,
): Promise<void> {
  if (state.role !== 'candidate' || state.ballot === null || ctx.compare(request.n, state.ballot) !== 0) return;
  state.promises[from] = reply.accepted;
  const all = Object.values(state.promises) as SlotVote[][];
  if (all.length < majority(ctx)) return;
  state.role = 'leader';
  const best = new Map<Slot, SlotVote>();
  for (const vote of all.flat()) {
    const known = best.get(vote.slot);
    if (!known || ctx.compare(vote.n, known.n) > 0) best.set(vote.slot, vote);
  }
  const last = Math.max(state.fromSlot - 1, ...best.keys(), ...Object.keys(state.chosen).map(Number));
  state.nextSlot = last + 1;
  const open: Promise<void>[] = [];
  for (let slot = state.fromSlot; slot <= last; slot++) {
    if (state.chosen[slot] === undefined) open.push(proposeIn(state, slot, best.get(slot)?.v ?? { op: 'noop' }, ctx));
  }
  await Promise.all(open);
}

export async function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Promise<void> {
  const known = resultOf(state, command);
  if (known !== undefined) return ctx.reply(known);
  await proposeIn(state, state.nextSlot++, command, ctx);
}

const requestOf = ({ clientId, seq }: Command): string | undefined =>
  clientId === undefined ? undefined : JSON.stringify([clientId, seq]);

function resultOf({ sessions }: ReplicaState, command: Command): ApplyResult | undefined {
  const request = requestOf(command);
  return request === undefined ? undefined : (sessions[request] as ApplyResult | undefined);
}

async function proposeIn(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): Promise<void> {
  const n = state.ballot as Ballot;
  const request: AcceptSlot = { type: 'accept', n, slot, v };
  state.accepted[slot] = { n, v };
  state.votes[slot] = [];
  const persisted = ctx.persist();
  await Promise.all([
    persisted.then(() => onAccepted(state, { from: ctx.id, request, reply: { type: 'accepted', n, slot } }, ctx)),
    ...ctx.peers.map((peer) => requestVote(state, peer, request, ctx)),
  ]);
}

/** Retries until the peer replies, the slot is chosen, or this server steps down. */
async function requestVote(
  state: ReplicaState,
  peer: NodeId,
  request: AcceptSlot,
  ctx: MultiPaxosContext,
): Promise<void> {
  while (isLeaderOf(state, request.n, ctx) && state.chosen[request.slot] === undefined) {
    const reply = (await ctx.rpc(peer, request, 100).catch(() => undefined)) as AcceptedSlot | Nack | undefined;
    if (reply?.type === 'nack') return onBallot(state, reply.promised, ctx);
    if (reply?.type === 'accepted') return onAccepted(state, { from: peer, request, reply }, ctx);
  }
}

export async function onAccept(
  state: ReplicaState,
  { n, slot, v }: AcceptSlot,
  ctx: MultiPaxosContext,
): Promise<AcceptedSlot | Nack> {
  if (state.promised !== null && ctx.compare(n, state.promised) < 0)
    return { type: 'nack', n, promised: state.promised };
  onBallot(state, n, ctx);
  state.promised = n;
  state.accepted[slot] = { n, v };
  await ctx.persist();
  return { type: 'accepted', n, slot };
}

export function onAccepted(
  state: ReplicaState,
  { from, request: { n, slot, v } }: From<AcceptSlot, AcceptedSlot>,
  ctx: MultiPaxosContext,
): void {
  if (!isLeaderOf(state, n, ctx) || state.chosen[slot] !== undefined) return;
  const votes = new Set((state.votes[slot] ?? []) as NodeId[]).add(from);
  state.votes[slot] = [...votes];
  if (votes.size < majority(ctx)) return;
  for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });
  learn(state, { slot, v }, ctx);
}

export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
  onBallot(state, message.n, ctx);
  if ('slot' in message) learn(state, message, ctx);
}

export function learn(
  state: ReplicaState,
  { slot, v }: { readonly slot: Slot; readonly v: Command },
  ctx: MultiPaxosContext,
): void {
  state.chosen[slot] ??= v;
  for (let next = state.lastApplied + 1; state.chosen[next] !== undefined; next++) {
    const command = state.chosen[next] as Command;
    state.lastApplied = next;
    const known = resultOf(state, command);
    const result = ctx.execute(state.machine, { index: next, command: known === undefined ? command : { op: 'noop' } });
    const request = requestOf(command);
    if (request !== undefined) state.sessions[request] = known ?? result;
    ctx.apply(next, command, known ?? result);
  }
}

export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
  const highest = highestSeen(state, ctx);
  if (highest === null || ctx.compare(n, highest) > 0) state.own['heard'] = n;
  if (state.ballot !== null && ctx.compare(n, state.ballot) > 0) {
    state.role = 'follower';
    state.ballot = null;
  }
}

export function onHeartbeat(): void {
  // Nothing to do: each slot retries its own requests, and followers fetch the values that they missed.
}
