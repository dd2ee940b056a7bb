// Proposes a slot only after the previous slot is chosen. The leader announces its watermark only with heartbeats. A
// session keeps the last few results instead of only the last result.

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

interface Proposal {
  readonly slot: Slot;
  readonly v: Command;
}

/** The leader's proposals in slot order. Only the first proposal is in flight. */
const queueOf = (state: ReplicaState): Proposal[] => (state.own['todo'] ??= []) as Proposal[];

export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
  const n = ctx.nextBallot(state.promised);
  state.promised = n;
  state.ballot = n;
  state.role = 'candidate';
  state.own = {};
  state.fromSlot = 1 + state.lastApplied;
  state.promises = { [ctx.id]: true };
  merge(state, votesIn(state, state.fromSlot), ctx);
  void ctx.persist();
  for (const peer of ctx.peers) ctx.send(peer, { type: 'prepare', n, fromSlot: state.fromSlot });
}

function votesIn(state: ReplicaState, fromSlot: Slot, toSlot = Number.MAX_SAFE_INTEGER): SlotVote[] {
  const votes: SlotVote[] = [];
  for (const key in state.accepted) {
    const slot = Number(key);
    const vote = state.accepted[slot];
    if (vote !== undefined && slot >= fromSlot && slot <= toSlot) votes.push({ slot, n: vote.n, v: vote.v });
  }
  return votes;
}

/** Keeps the highest reported vote for each slot. */
function merge(state: ReplicaState, votes: readonly SlotVote[], ctx: MultiPaxosContext): void {
  const best = (state.own['best'] ??= {}) as Record<Slot, SlotVote>;
  for (const vote of votes) {
    const known = best[vote.slot];
    if (known === undefined || ctx.compare(known.n, vote.n) < 0) best[vote.slot] = vote;
  }
}

export function onPrepare(state: ReplicaState, message: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
  const nack = nackOrPromise(state, message.n, ctx);
  if (nack) return nack;
  void ctx.persist();
  return { type: 'promise', n: message.n, accepted: votesIn(state, message.fromSlot, message.toSlot) };
}

function nackOrPromise(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): Nack | undefined {
  if (state.promised && ctx.compare(state.promised, n) > 0) return { type: 'nack', n, promised: state.promised };
  onBallot(state, n, ctx);
  return undefined;
}

export function onPromise(
  state: ReplicaState,
  { from, request: { n }, reply }: From<PrepareSlots, PromiseSlots>,
  ctx: MultiPaxosContext,
): void {
  const isOwnBallot = state.role === 'candidate' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;
  if (!isOwnBallot) return;
  state.promises[from] = true;
  merge(state, reply.accepted, ctx);
  if (Object.keys(state.promises).length < majority(ctx)) return;
  state.role = 'leader';
  state.votes = {};
  const best = state.own['best'] as Record<Slot, SlotVote>;
  const last = Math.max(state.fromSlot - 1, ...Object.keys(best).map(Number));
  for (let slot = state.fromSlot; slot <= last; slot++)
    queueOf(state).push({ slot, v: best[slot]?.v ?? { op: 'noop' } });
  state.nextSlot = last + 1;
  proposeFirst(state, ctx);
}

const majority = ({ peers }: MultiPaxosContext): number => Math.floor((peers.length + 1) / 2) + 1;

export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
  queueOf(state).push({ slot: state.nextSlot, v: command });
  state.nextSlot++;
  if (queueOf(state).length === 1) proposeFirst(state, ctx);
}

function proposeFirst(state: ReplicaState, ctx: MultiPaxosContext): void {
  const [first] = queueOf(state);
  const n = state.ballot;
  if (!first || n === null) return;
  state.votes = { [first.slot]: [ctx.id] };
  state.accepted[first.slot] = { n, v: first.v };
  void ctx.persist();
  send(first, n, ctx);
}

/** By default, sends to a fixed set of peers that is just large enough for a majority. Heartbeats send to all. */
function send({ slot, v }: Proposal, n: Ballot, ctx: MultiPaxosContext, count = Math.ceil(ctx.peers.length / 2)): void {
  for (const peer of ctx.peers.slice(0, count)) ctx.send(peer, { type: 'accept', n, slot, v });
}

export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
  const nack = nackOrPromise(state, n, ctx);
  if (nack) return nack;
  state.accepted = { ...state.accepted, [slot]: { n, v } };
  void ctx.persist();
  return { type: 'accepted', n, slot };
}

export function onAccepted(
  state: ReplicaState,
  { from, request: { n, slot } }: From<AcceptSlot, AcceptedSlot>,
  ctx: MultiPaxosContext,
): void {
  const [first] = queueOf(state);
  if (state.role !== 'leader' || state.ballot === null || ctx.compare(state.ballot, n) !== 0 || first?.slot !== slot)
    return;
  const voters = new Set(state.votes[slot] as readonly NodeId[]).add(from);
  state.votes[slot] = [...voters];
  if (voters.size < majority(ctx)) return;
  queueOf(state).shift();
  learn(state, first, ctx);
  proposeFirst(state, ctx);
}

export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
  onBallot(state, message.n, ctx);
  const upTo = 'chosenUpTo' in message ? message.chosenUpTo : 0;
  for (const { slot, n, v } of votesIn(state, state.lastApplied + 1, upTo))
    if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);
}

export function learn(state: ReplicaState, { slot, v }: Proposal, ctx: MultiPaxosContext): void {
  if (!(slot in state.chosen)) state.chosen = { ...state.chosen, [slot]: v };
  for (;;) {
    const nextToApply = state.lastApplied + 1;
    const command = state.chosen[nextToApply];
    if (command === undefined) return;
    state.lastApplied = nextToApply;
    ctx.apply(nextToApply, command, executeOnce(state, nextToApply, command, ctx));
  }
}

/** The number of results that a session keeps. */
const RESULTS_KEPT = 3;

type Results = readonly { readonly seq: number; readonly result: ApplyResult }[];

function executeOnce(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
  const { clientId, seq } = command;
  if (clientId === undefined || seq === undefined) return ctx.execute(state.machine, { index, command });
  const known = (state.sessions[`${clientId}'s`] ?? []) as Results;
  const newest = known.at(-1)?.seq ?? -Infinity;
  if (seq <= newest) {
    ctx.execute(state.machine, { index, command: { op: 'noop' } });
    return known.find((entry) => entry.seq === seq)?.result ?? { ok: false, error: 'forgotten' };
  }
  const result = ctx.execute(state.machine, { index, command });
  state.sessions[`${clientId}'s`] = [...known, { seq, result }].slice(-RESULTS_KEPT);
  return result;
}

export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
  if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
  if (state.ballot === null || ctx.compare(state.ballot, n) >= 0) return;
  state.ballot = null;
  state.role = 'follower';
  state.own = {};
}

/** Every slot before the one in flight is chosen: it is below `fromSlot`, or was chosen under this ballot. */
export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
  const n = state.ballot;
  if (n === null) return;
  const [first] = queueOf(state);
  if (first) send(first, n, ctx, ctx.peers.length);
  const chosenUpTo = (first?.slot ?? state.nextSlot) - 1;
  for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, chosenUpTo });
}
