import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { AcceptSlot, PrepareSlots, PromiseSlots } from './messages.ts';
import type { ReplicaState, Slot, SlotVote } from './state.ts';
import type { Accept, Accepted, Prepare, PromiseReply } from '../paxos/messages.ts';
import { orderOf } from '../paxos/ballots.ts';
import type { AcceptorState } from '../paxos/state.ts';
import { Broken, type Checker } from '../../harness/trace/checker.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../../harness/trace/events.ts';

type Disk = Readonly<Pick<ReplicaState, 'promised' | 'accepted'>>;
type Disks = Readonly<Record<NodeId, Disk>>;

interface CheckerState<Inner> {
  readonly disks: Disks;
  /** For each server, the prepares it has sent for its latest ballot. */
  readonly begun: Readonly<Record<NodeId, readonly PrepareSlots[]>>;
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
export function perSlot<Inner>(checker: Checker<Inner>): Checker<CheckerState<Inner>> {
  // Drop the checker's event filter (`hears`): it applies to projected events, and projection needs the whole trace.
  const { hears: _, ...rule } = checker;
  return {
    ...rule,
    start: { disks: {}, begun: {}, slots: [], rest: checker.start },
    step(state, event) {
      let next = trackDisksAndPrepares(state, event);
      for (const projection of projectEvent(state, next, event)) {
        const checked = checkProjection(next, projection, (inner, projected) => checker.step(inner, projected));
        if (checked instanceof Broken) return checked;
        next = checked;
      }
      return next;
    },
  };
}

function checkProjection<Inner>(
  state: CheckerState<Inner>,
  { from, to, eventFor }: Projection,
  check: (inner: Inner, projected: TraceEvent) => Inner | Broken,
): CheckerState<Inner> | Broken {
  const { rest } = state;
  // A slot gets its own checker state once an event treats it differently from all later slots.
  const slotCount = Math.max(state.slots.length, from - 1, to === Infinity ? 0 : to);
  const slots = [...state.slots];
  while (slots.length < slotCount) slots.push(rest);
  for (let slot = Math.max(1, from); slot <= Math.min(to, slotCount); slot++) {
    const inner = check(slots[slot - 1] as Inner, eventFor(slot));
    if (inner instanceof Broken) return withSlotPrefix(slot, inner);
    slots[slot - 1] = inner;
  }
  const nextRest = to === Infinity ? check(rest, eventFor(slotCount + 1)) : rest;
  return nextRest instanceof Broken ? nextRest : { ...state, slots, rest: nextRest };
}

function withSlotPrefix(slot: Slot, { summary, nodes, got, expected }: Broken): Broken {
  return new Broken({
    summary: `Slot ${slot}: ${summary}`,
    nodes,
    ...(got !== undefined && { got }),
    ...(expected !== undefined && { expected }),
  });
}

/**
 * Updates the recorded disks and prepares. Sent prepares appear as `leave` events, which carry an emitted effect in
 * `departure`.
 */
function trackDisksAndPrepares<Inner>(state: CheckerState<Inner>, event: TraceEvent): CheckerState<Inner> {
  if (event.kind === 'begin') return { ...state, disks: event.disks as unknown as Disks };
  if (event.kind === 'written')
    return { ...state, disks: { ...state.disks, [event.node]: event.disk as unknown as Disk } };
  const prepare =
    event.kind === 'leave' && event.departure.kind === 'send' && event.departure.message.type === 'prepare'
      ? (event.departure.message as PrepareSlots)
      : undefined;
  if (prepare === undefined || event.kind !== 'leave') return state;
  const before = (state.begun[event.node] ?? []).filter(({ n }) => orderOf(n, prepare.n) === 0);
  if (before.some((item) => isEqual(item, prepare))) return state;
  return { ...state, begun: { ...state.begun, [event.node]: [...before, prepare] } };
}

function projectEvent(
  before: CheckerState<unknown>,
  { begun, disks }: CheckerState<unknown>,
  event: TraceEvent,
): readonly Projection[] {
  switch (event.kind) {
    case 'begin':
      return projectBegin(event);
    case 'written':
      return [
        ...projectWrite(before.disks[event.node], event),
        ...(begun[event.node] ?? []).flatMap((prepare) => projectOwnPromise(event, prepare, disks[event.node])),
      ];
    case 'leave':
      return projectEffect(event, disks[event.node]);
    default:
      return [];
  }
}

/** Projects one slot of a replica's disk onto a single-decree acceptor's disk. */
function projectDisk({ promised, accepted }: Disk, slot: Slot): StateCopy {
  const vote = accepted[slot];
  return { promised, acceptedN: vote?.n ?? null, acceptedV: vote?.v ?? null } satisfies Pick<
    AcceptorState,
    'promised' | 'acceptedN' | 'acceptedV'
  >;
}

function projectBegin(event: Extract<TraceEvent, { kind: 'begin' }>): readonly Projection[] {
  const disks = event.disks as unknown as Disks;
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
function projectWrite(
  before: Disk | undefined,
  event: Extract<TraceEvent, { kind: 'written' }>,
): readonly Projection[] {
  const disk = event.disk as unknown as Disk;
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

type EmitEvent = Extract<TraceEvent, { kind: 'leave' }>;

function projectEffect(event: EmitEvent, disk: Disk | undefined): readonly Projection[] {
  const { departure } = event;
  if (departure.kind === 'apply')
    return [
      {
        from: departure.index,
        to: departure.index,
        eventFor: () => ({ ...event, departure: { kind: 'decide', value: departure.entry } }),
      },
    ];
  if (departure.kind === 'send' && departure.message.type === 'prepare') {
    const prepare = departure.message as PrepareSlots;
    return [
      { ...rangeOf(prepare), eventFor: () => ({ ...event, departure: { ...departure, message: asPrepare(prepare) } }) },
      ...projectOwnPromise(event, prepare, disk),
    ];
  }
  if (departure.kind === 'send' && departure.message.type === 'accept') {
    const { slot } = departure.message as AcceptSlot;
    return [
      {
        from: slot,
        to: slot,
        eventFor: () => ({ ...event, departure: { ...departure, message: asAccept(departure.message as AcceptSlot) } }),
      },
    ];
  }
  return departure.kind === 'reply' ? projectReply(event, departure) : [];
}

function projectReply(event: EmitEvent, departure: Extract<EmittedEffect, { kind: 'reply' }>): readonly Projection[] {
  const { request, reply } = departure;
  const type = isRecord(reply) ? reply['type'] : undefined;
  if (request.type === 'accept' && type === 'accepted') {
    const { n, slot, v } = request as AcceptSlot;
    const projected: EmittedEffect = {
      ...departure,
      request: asAccept(request as AcceptSlot),
      reply: { type: 'accepted', n, v } satisfies Accepted,
    };
    return [{ from: slot, to: slot, eventFor: () => ({ ...event, departure: projected }) }];
  }
  if (request.type !== 'prepare' || type !== 'promise') return [];
  const prepare = request as PrepareSlots;
  return projectPromise(prepare, votesIn((reply as Partial<PromiseSlots>).accepted), (slotRequest, slotReply) => ({
    ...event,
    departure: { ...departure, request: slotRequest, reply: slotReply },
  }));
}

/** Returns the votes in a promise, ignoring malformed ones. */
function votesIn(accepted: unknown): PromiseSlots['accepted'] {
  return Array.isArray(accepted)
    ? accepted.filter((vote): vote is SlotVote => isRecord(vote) && Number.isInteger(vote['slot']))
    : [];
}

/** Synthesizes a candidate's promise to itself once its disk records that ballot as promised. */
function projectOwnPromise(
  event: EmitEvent | Extract<TraceEvent, { kind: 'written' }>,
  prepare: PrepareSlots,
  disk: Disk | undefined,
): readonly Projection[] {
  if (!disk?.promised || orderOf(disk.promised, prepare.n) !== 0) return [];
  const { node, at } = event;
  const votes = Object.entries(disk.accepted).flatMap(([slot, vote]) =>
    orderOf(vote.n, prepare.n) < 0 ? [{ slot: Number(slot), ...vote }] : [],
  );
  return projectPromise(prepare, votes, (request, reply) => ({
    kind: 'leave',
    at,
    node,
    departure: { kind: 'reply', to: node, request, reply, id: 0 },
  }));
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
