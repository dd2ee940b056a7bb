import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId, Milliseconds } from '../../harness/node/node.ts';
import { Broken, type Checker } from '../../harness/trace/checker.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import type { StateCopy, TraceEvent } from '../../harness/trace/events.ts';
import {
  emissionEvent,
  type BeginEvent,
  type ReplyEffect,
  type WrittenEvent,
} from '../../harness/trace/typed-events.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { orderOf } from '../paxos/ballots.ts';
import { agreement } from '../paxos/checkers/agreement.ts';
import { paxosDurability } from '../paxos/checkers/durability.ts';
import { oneValue } from '../paxos/checkers/one-value.ts';
import { promiseKept } from '../paxos/checkers/promise-kept.ts';
import { safeProposals } from '../paxos/checkers/safe-proposals.ts';
import type { Accept, Accepted, Prepare, PromiseReply } from '../paxos/messages.ts';
import type { AcceptorState } from '../paxos/state.ts';
import { applyOrder } from '../raft/checkers/apply-order.ts';
import type { AcceptSlot, PrepareSlots, PromiseSlots } from './messages.ts';
import type { Slot, SlotVote } from './state.ts';
import type { MultiPaxosTypes } from './trace-types.ts';

/** The single-decree Paxos invariants, checked per slot, plus execution in slot order. */
export const multiPaxosCheckers = {
  'SLOT-DUR': perSlot(paxosDurability),
  'SLOT-PROMISE-MONO': perSlot(promiseKept),
  'SLOT-ONE-VALUE': perSlot(oneValue),
  'SLOT-P2C': perSlot(safeProposals),
  'SLOT-AGREE': perSlot(agreement),
  'SLOT-ORDER': {
    ...applyOrder,
    name: 'Chosen commands are executed in slot order, each slot once',
    source: 'Paxos Made Simple §3',
  },
} as const satisfies Record<string, Checker>;

type Disk = MultiPaxosTypes['disk'];
type Disks = Readonly<Record<NodeId, Disk>>;

interface CheckerState<Inner> {
  readonly disks: Disks;
  /** For each server, the prepares it has sent for its latest ballot. */
  readonly prepares: Readonly<Record<NodeId, readonly PrepareSlots[]>>;
  /** The wrapped checker's state for slots 1, 2, ... */
  readonly slots: readonly Inner[];
  /** The state shared by all later slots, which no event has distinguished yet. */
  readonly rest: Inner;
}

/** A Multi-Paxos event translated into a single-decree Paxos event for each slot in `from`..`to` (inclusive). */
interface Projection {
  readonly from: Slot;
  readonly to: Slot;
  readonly eventFor: (slot: Slot) => TraceEvent;
}

/**
 * Lifts a single-decree Paxos checker to Multi-Paxos by running one instance per slot. A promise counts for every slot
 * that its prepare covers. A candidate sends no message to promise its own ballot, so that promise is inferred from its
 * disk.
 */
function perSlot<Inner>(checker: Checker<Inner>): Checker<CheckerState<Inner>> {
  const check = (state: CheckerState<Inner>, projections: readonly Projection[]): CheckerState<Inner> | Broken => {
    let next = state;
    for (const projection of projections) {
      const checked = checkProjection(checker, next, projection);
      if (checked instanceof Broken) return checked;
      next = checked;
    }
    return next;
  };
  return defineChecker<MultiPaxosTypes, CheckerState<Inner>>({
    ...checker,
    allowsStateMerging: checker.ofEffects === true,
    initial: { disks: {}, prepares: {}, slots: [], rest: checker.start },
    onBegin: (state, begin) => check({ ...state, disks: begin.disks }, projectBegin(begin)),
    onWritten(state, write) {
      const { node, at, disk } = write;
      return check({ ...state, disks: { ...state.disks, [node]: disk } }, [
        ...projectWrite(state.disks[node], write),
        ...(state.prepares[node] ?? []).flatMap((prepare) => projectOwnPromise(prepare, disk, node, at)),
      ]);
    },
    onSend(state, send, node, at) {
      const { message } = send;
      const eventWith = (projected: Prepare | Accept): TraceEvent =>
        emissionEvent({ node, at, effect: { ...send, message: projected } });
      if (message.type === 'accept') return check(state, [inSlot(message.slot, eventWith(asAccept(message)))]);
      if (message.type !== 'prepare') return state;
      return check(withPrepare(state, node, message), [
        { ...rangeOf(message), eventFor: () => eventWith(asPrepare(message)) },
        ...projectOwnPromise(message, state.disks[node], node, at),
      ]);
    },
    onReply: (state, reply, node, at) => check(state, projectReply(reply, node, at)),
    onApply: (state, { index, entry }, node, at) =>
      check(state, [inSlot(index, emissionEvent({ node, at, effect: { kind: 'decide', value: entry } }))]),
  });
}

function checkProjection<Inner>(
  checker: Checker<Inner>,
  state: CheckerState<Inner>,
  { from, to, eventFor }: Projection,
): CheckerState<Inner> | Broken {
  const { rest } = state;
  // A slot gets its own checker state once an event treats it differently from all later slots.
  const slotCount = Math.max(state.slots.length, from - 1, to === Infinity ? 0 : to);
  const slots = [...state.slots];
  while (slots.length < slotCount) slots.push(rest);
  for (let slot = Math.max(1, from); slot <= Math.min(to, slotCount); slot++) {
    const inner = checker.step(slots[slot - 1] as Inner, eventFor(slot));
    if (inner instanceof Broken) return withSlotPrefix(slot, inner);
    slots[slot - 1] = inner;
  }
  const nextRest = to === Infinity ? checker.step(rest, eventFor(slotCount + 1)) : rest;
  return nextRest instanceof Broken ? nextRest : { ...state, slots, rest: nextRest };
}

function withSlotPrefix(slot: Slot, { summary, nodes, got, expected, wrong: fact }: Broken): Broken {
  return new Broken({
    summary: `Slot ${slot}: ${summary}`,
    nodes,
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
    wrong: fact && factInSlot(slot, fact),
  });
}

/** Translates a fact about a single-decree node into one about a replica's slot. */
function factInSlot(slot: Slot, fact: WrongFact): WrongFact {
  if ('path' in fact) return fact.path[0] === 'promised' ? fact : { ...fact, path: ['accepted', slot] };
  if (fact.kind !== 'action') return fact;
  const { action, field } = fact;
  return action.kind === 'decide'
    ? wrong.action('apply', { index: slot }, field && 'entry')
    : { ...fact, action: { ...action, with: { ...action.with, slot } } };
}

function withPrepare<Inner>(state: CheckerState<Inner>, node: NodeId, prepare: PrepareSlots): CheckerState<Inner> {
  const before = (state.prepares[node] ?? []).filter(({ n }) => orderOf(n, prepare.n) === 0);
  if (before.some((item) => isEqual(item, prepare))) return state;
  return { ...state, prepares: { ...state.prepares, [node]: [...before, prepare] } };
}

function inSlot(slot: Slot, event: TraceEvent): Projection {
  return { from: slot, to: slot, eventFor: () => event };
}

/** Projects one slot of a replica's disk onto a single-decree acceptor's disk. */
function projectDisk({ promised, accepted }: Disk, slot: Slot): StateCopy {
  const vote = accepted[slot];
  return { promised, acceptedN: vote?.n ?? null, acceptedV: vote?.v ?? null } satisfies Pick<
    AcceptorState,
    'promised' | 'acceptedN' | 'acceptedV'
  >;
}

function projectBegin(event: BeginEvent<MultiPaxosTypes>): readonly Projection[] {
  const { disks } = event;
  const last = Math.max(0, ...Object.values(disks).flatMap(({ accepted }) => Object.keys(accepted).map(Number)));
  const eventFor = (slot: Slot): TraceEvent => ({
    ...event,
    disks: Object.fromEntries(Object.entries(disks).map(([node, disk]) => [node, projectDisk(disk, slot)])),
  });
  return [
    { from: last + 1, to: Infinity, eventFor },
    { from: 1, to: last, eventFor },
  ];
}

/** A write affects the slots whose votes it changes, or all slots if it changes the promise. */
function projectWrite(before: Disk | undefined, event: WrittenEvent<MultiPaxosTypes>): readonly Projection[] {
  const { disk } = event;
  const eventFor = (slot: Slot): TraceEvent => ({ ...event, disk: projectDisk(disk, slot) });
  const changed = Object.keys(disk.accepted)
    .map(Number)
    .filter((slot) => disk.accepted[slot] !== before?.accepted[slot]);
  if (isEqual(disk.promised, before?.promised)) return changed.map((slot) => ({ from: slot, to: slot, eventFor }));
  const last = Math.max(0, ...changed);
  return [
    { from: last + 1, to: Infinity, eventFor },
    { from: 1, to: last, eventFor },
  ];
}

function projectReply(effect: ReplyEffect<MultiPaxosTypes>, node: NodeId, at: Milliseconds): readonly Projection[] {
  const { request, reply } = effect;
  const type = isRecord(reply) ? reply['type'] : undefined;
  const eventWith = (slotRequest: Prepare | Accept, slotReply: PromiseReply | Accepted): TraceEvent =>
    emissionEvent({ node, at, effect: { ...effect, request: slotRequest, reply: slotReply } });
  if (request.type === 'accept' && type === 'accepted')
    return [inSlot(request.slot, eventWith(asAccept(request), { type, n: request.n, v: request.v }))];
  if (request.type !== 'prepare' || type !== 'promise') return [];
  return projectPromise(request, votesIn((reply as Partial<PromiseSlots>).accepted), eventWith);
}

/** Returns the votes in a promise, ignoring malformed ones. */
function votesIn(accepted: unknown): PromiseSlots['accepted'] {
  return Array.isArray(accepted)
    ? accepted.filter((vote): vote is SlotVote => isRecord(vote) && Number.isInteger(vote['slot']))
    : [];
}

/** Synthesizes a candidate's promise to itself once its disk records that ballot as promised. */
function projectOwnPromise(
  prepare: PrepareSlots,
  disk: Disk | undefined,
  node: NodeId,
  at: Milliseconds,
): readonly Projection[] {
  if (!disk?.promised || orderOf(disk.promised, prepare.n) !== 0) return [];
  const votes = Object.entries(disk.accepted).flatMap(([slot, vote]) =>
    orderOf(vote.n, prepare.n) < 0 ? [{ slot: Number(slot), ...vote }] : [],
  );
  return projectPromise(prepare, votes, (request, reply) =>
    emissionEvent({ node, at, effect: { kind: 'reply', to: node, request, reply, id: 0 } }),
  );
}

/** Splits a promise into one per covered slot, each reporting that slot's vote. */
function projectPromise(
  prepare: PrepareSlots,
  votes: PromiseSlots['accepted'],
  eventOf: (request: Prepare, reply: PromiseReply) => TraceEvent,
): readonly Projection[] {
  const { from, to } = rangeOf(prepare);
  const eventFor = (slot: Slot): TraceEvent => {
    const vote = votes.find((item) => item.slot === slot);
    return eventOf(asPrepare(prepare), {
      type: 'promise',
      n: prepare.n,
      acceptedN: vote?.n ?? null,
      acceptedV: vote?.v ?? null,
    });
  };
  const last = Math.min(to, Math.max(from - 1, ...votes.map(({ slot }) => slot)));
  return [
    { from: last + 1, to, eventFor },
    { from, to: last, eventFor },
  ];
}

function rangeOf({ fromSlot, toSlot }: PrepareSlots): { readonly from: Slot; readonly to: Slot } {
  return { from: fromSlot, to: toSlot ?? Infinity };
}

const asPrepare = ({ n }: PrepareSlots): Prepare => ({ type: 'prepare', n });

const asAccept = ({ n, v }: AcceptSlot): Accept => ({ type: 'accept', n, v });
