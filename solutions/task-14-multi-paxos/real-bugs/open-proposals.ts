// The leader keeps a table of open proposals, each with the peers that still owe a vote.
// It votes through its own acceptor's handlers, and drops a proposal from the table once it is chosen.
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

interface OpenProposal {
  readonly request: AcceptSlot;
  awaited: NodeId[];
}

interface Session {
  readonly seq: number;
  readonly result: ApplyResult;
}

const openProposals = (state: ReplicaState): Record<Slot, OpenProposal> => state.votes as Record<Slot, OpenProposal>;
const isMajority = (count: number, ctx: MultiPaxosContext): boolean => 2 * count > ctx.peers.length + 1;

function isOwnBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
  return state.ballot !== null && ctx.compare(state.ballot, n) === 0;
}

function executeOnce(state: ReplicaState, index: Slot, command: Command, ctx: MultiPaxosContext): ApplyResult {
  const { clientId, seq } = command;
  if (clientId === undefined || seq === undefined) return ctx.execute(state.machine, { index, command });
  const key = `client:${clientId}`;
  const session = state.sessions[key] as Session | undefined;
  if (session !== undefined && seq <= session.seq) {
    ctx.execute(state.machine, { index, command: { op: 'noop' } });
    return session.result;
  }
  const result = ctx.execute(state.machine, { index, command });
  state.sessions[key] = { seq, result };
  return result;
}

export function learn(
  state: ReplicaState,
  value: { readonly slot: Slot; readonly v: Command },
  ctx: MultiPaxosContext,
): void {
  state.chosen[value.slot] ??= value.v;
  for (;;) {
    const command = state.chosen[state.lastApplied + 1];
    if (command === undefined) return;
    const slot = ++state.lastApplied;
    ctx.apply(slot, command, executeOnce(state, slot, command, ctx));
  }
}

export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {
  if (state.promised === null || ctx.compare(state.promised, n) < 0) state.promised = n;
  if (state.ballot !== null && ctx.compare(state.ballot, n) < 0) {
    state.role = 'follower';
    state.ballot = null;
  }
}

export function onPrepare(state: ReplicaState, message: PrepareSlots, ctx: MultiPaxosContext): PromiseSlots | Nack {
  const { n, fromSlot, toSlot = Infinity } = message;
  if (state.promised !== null && ctx.compare(n, state.promised) < 0)
    return { type: 'nack', n, promised: state.promised };
  onBallot(state, n, ctx);
  void ctx.persist();
  const accepted = Object.entries(state.accepted)
    .map(([slot, vote]) => ({ slot: Number(slot), n: vote.n, v: vote.v }))
    .filter(({ slot }) => fromSlot <= slot && slot <= toSlot);
  return { type: 'promise', n, accepted };
}

export function onAccept(state: ReplicaState, { n, slot, v }: AcceptSlot, ctx: MultiPaxosContext): AcceptedSlot | Nack {
  const { promised } = state;
  if (promised !== null && ctx.compare(n, promised) < 0) return { type: 'nack', n, promised };
  onBallot(state, n, ctx);
  state.accepted[slot] = { n, v };
  void ctx.persist();
  return { type: 'accepted', n, slot };
}

export function startPrepare(state: ReplicaState, ctx: MultiPaxosContext): void {
  const prepare: PrepareSlots = { type: 'prepare', n: ctx.nextBallot(state.promised), fromSlot: state.lastApplied + 1 };
  state.role = 'candidate';
  state.ballot = prepare.n;
  state.fromSlot = prepare.fromSlot;
  state.votes = {};
  const ownReply = onPrepare(state, prepare, ctx);
  state.promises = ownReply.type === 'promise' ? { [ctx.id]: ownReply.accepted } : {};
  for (const peer of ctx.peers) ctx.send(peer, prepare);
}

function openSlot(state: ReplicaState, slot: Slot, v: Command, ctx: MultiPaxosContext): void {
  if (state.ballot === null) return;
  const request: AcceptSlot = { type: 'accept', n: state.ballot, slot, v };
  if (onAccept(state, request, ctx).type === 'nack') return;
  openProposals(state)[slot] = { request, awaited: [...ctx.peers] };
  for (const peer of ctx.peers) ctx.send(peer, request);
}

export function onPromise(state: ReplicaState, answer: From<PrepareSlots, PromiseSlots>, ctx: MultiPaxosContext): void {
  if (state.role !== 'candidate' || !isOwnBallot(state, answer.request.n, ctx)) return;
  state.promises[answer.from] = answer.reply.accepted;
  if (!isMajority(Object.keys(state.promises).length, ctx)) return;

  const oldestFirst = (Object.values(state.promises).flat() as SlotVote[]).sort((a, b) => ctx.compare(a.n, b.n));
  const safeValues = new Map<Slot, Command>(oldestFirst.map((vote) => [vote.slot, vote.v]));
  const lastReported = Math.max(0, ...safeValues.keys());
  state.role = 'leader';
  state.nextSlot = Math.max(lastReported, state.lastApplied) + 1;
  for (let slot = state.fromSlot; slot <= lastReported; slot++) {
    openSlot(state, slot, safeValues.get(slot) ?? { op: 'noop' }, ctx);
  }
}

export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {
  openSlot(state, state.nextSlot++, command, ctx);
}

export function onAccepted(state: ReplicaState, answer: From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): void {
  const { n, slot, v } = answer.request;
  const proposal = openProposals(state)[slot];
  if (state.role !== 'leader' || !isOwnBallot(state, n, ctx) || proposal === undefined) return;
  proposal.awaited = proposal.awaited.filter((peer) => peer !== answer.from);
  if (!isMajority(ctx.peers.length + 1 - proposal.awaited.length, ctx)) return;
  delete state.votes[slot];
  learn(state, { slot, v }, ctx);
  for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });
}

export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {
  onBallot(state, message.n, ctx);
  if ('slot' in message) learn(state, message, ctx);
}

export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
  if (state.role !== 'leader') return;
  for (const { request, awaited } of Object.values(openProposals(state))) {
    for (const peer of awaited) ctx.send(peer, request);
  }
}
