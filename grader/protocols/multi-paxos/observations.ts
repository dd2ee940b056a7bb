import { canonicalText, isEqual, isRecord } from '../../harness/kernel/plain.ts';
import type { AcceptSlot, PrepareSlots } from './messages.ts';
import type { ReplicaState, Slot } from './state.ts';
import type { NodeEvent, NodeId } from '../../harness/node/node.ts';
import { isBelow, orderOf } from '../paxos/ballots.ts';
import type { Ballot } from '../paxos/state.ts';
import type { Command } from '../raft/state.ts';
import { readAll, TraceReader, type ObservationSite, type TestTrace } from '../../harness/protocol/observations.ts';
import {
  emissionOf,
  type Emission,
  type StepEvent,
  type TypedEffect,
  type TypedEvent,
} from '../../harness/trace/typed-events.ts';
import type { MultiPaxosTypes } from './trace-types.ts';

/** Facts extracted from Multi-Paxos traces, used to diagnose mistakes. Each list has one item per occurrence. */
export interface MultiPaxosObservations {
  /** A server sent the first prepare of a ballot. */
  readonly prepared: readonly PrepareObservation[];
  /** A server sent an accept request. */
  readonly proposed: readonly SlotProposalObservation[];
  /** A leader received a message with a ballot above its own. */
  readonly overruled: readonly HigherBallotObservation[];
  /** On a decide, a server marked a value as chosen that it had accepted under a different ballot than the leader's. */
  readonly learnedOld: readonly ObservationSite[];
  /** A server executed a client's request again in another slot, with a different result. */
  readonly repeated: readonly ObservationSite[];
  /** A run ended with a leader whose next slot to apply was empty while a later slot had a value. */
  readonly holes: readonly ObservationSite[];
}

export interface PrepareObservation extends ObservationSite {
  /** Whether a slot below `fromSlot` was not known to be chosen. */
  readonly skips: boolean;
  /** Whether the prepare covers a single slot. */
  readonly isForOne: boolean;
}

export interface SlotProposalObservation extends ObservationSite {
  /** Whether this server has prepared the ballot since its last restart. */
  readonly isOwn: boolean;
  readonly servers: number;
  /** Number of servers, including the proposer, whose promise for this ballot and slot had arrived. */
  readonly promises: number;
  /** Like `promises`, but counts promises for this ballot in any slot. */
  readonly promisesForOthers: number;
}

export interface HigherBallotObservation extends ObservationSite {
  /** Whether the server remained leader afterwards. */
  readonly leadsOn: boolean;
}

/** The prepares sent, promises received and results computed by a server since its last restart. */
interface Incarnation {
  readonly prepares: PrepareSlots[];
  readonly promises: { readonly from: NodeId; readonly request: PrepareSlots }[];
  readonly results: Map<string, unknown>;
}

/** Extracts observations from traces, all of which must be Multi-Paxos runs. */
export function observeMultiPaxos(traces: readonly TestTrace[]): MultiPaxosObservations {
  return readAll<MultiPaxosObservations>(traces, MultiPaxosObserver);
}

class MultiPaxosObserver extends TraceReader<MultiPaxosTypes> implements MultiPaxosObservations {
  readonly prepared: PrepareObservation[] = [];
  readonly proposed: SlotProposalObservation[] = [];
  readonly overruled: HigherBallotObservation[] = [];
  readonly learnedOld: ObservationSite[] = [];
  readonly repeated: ObservationSite[] = [];
  readonly holes: ObservationSite[] = [];
  readonly #states = new Map<NodeId, Readonly<ReplicaState>>();
  readonly #incarnations = new Map<NodeId, Incarnation>();
  #servers = 0;

  read(event: TypedEvent<MultiPaxosTypes>): void {
    const emission = emissionOf(event);
    if (emission) return this.#readEffect(emission);
    switch (event.kind) {
      case 'begin':
        this.#servers = Object.keys(event.states).length;
        break;
      case 'restart':
        this.#incarnations.delete(event.node);
        break;
      case 'step':
        this.#readStep(event);
        this.#states.set(event.node, event.after);
        break;
    }
  }

  #readEffect({ node, effect }: Emission<TypedEffect<MultiPaxosTypes>>): void {
    if (effect.kind === 'send' && effect.message.type === 'prepare') this.#recordPrepare(node, effect.message);
    if (effect.kind === 'send' && effect.message.type === 'accept') this.#recordProposal(node, effect.message);
    if (effect.kind === 'apply') this.#recordApply(node, effect.entry, effect.result);
  }

  override end(): void {
    for (const [node, { role, accepted, lastApplied, chosen }] of this.#states) {
      const next = lastApplied + 1;
      const hasLaterSlot = [...Object.keys(accepted), ...Object.keys(chosen)].some((slot) => Number(slot) > next);
      if (role === 'leader' && hasLaterSlot && !(next in accepted) && !(next in chosen)) this.holes.push(this.at(node));
    }
  }

  #incarnationOf(node: NodeId): Incarnation {
    return this.#incarnations.getOrInsertComputed(node, () => ({
      prepares: [],
      promises: [],
      results: new Map<string, unknown>(),
    }));
  }

  #readStep({ node, event, before, after }: StepEvent<MultiPaxosTypes>): void {
    if (
      event.kind === 'reply' &&
      event.request.type === 'prepare' &&
      isRecord(event.reply) &&
      event.reply['type'] === 'promise'
    ) {
      this.#incarnationOf(node).promises.push({ from: event.from, request: event.request });
    }
    const receivedBallot = highestBallotIn(event);
    if (
      receivedBallot !== undefined &&
      before.role === 'leader' &&
      before.ballot !== null &&
      orderOf(receivedBallot, before.ballot) > 0
    ) {
      this.overruled.push({ ...this.at(node), leadsOn: after.role === 'leader' });
    }
    if (event.kind !== 'message' || event.message.type !== 'decide') return;
    const { n } = event.message;
    const decidedSlot = (event.message as { readonly slot?: Slot }).slot;
    for (const slot of Object.keys(after.chosen).map(Number)) {
      const vote = before.accepted[slot];
      const isNew = !(slot in before.chosen) && vote !== undefined && isEqual(vote.v, after.chosen[slot]);
      if (isNew && slot !== decidedSlot && orderOf(vote.n, n) !== 0) this.learnedOld.push(this.at(node));
    }
  }

  #recordPrepare(node: NodeId, prepare: PrepareSlots): void {
    const { prepares } = this.#incarnationOf(node);
    const isFirst = !prepares.some(({ n }) => orderOf(n, prepare.n) === 0);
    prepares.push(prepare);
    if (!isFirst) return;
    const { chosen } = this.#states.get(node) ?? { chosen: {} };
    const below = Array.from({ length: Math.max(0, prepare.fromSlot - 1) }, (_, i) => i + 1);
    this.prepared.push({
      ...this.at(node),
      skips: below.some((slot) => !(slot in chosen)),
      isForOne: prepare.toSlot === prepare.fromSlot,
    });
  }

  #recordProposal(node: NodeId, { n, slot }: AcceptSlot): void {
    const { prepares, promises } = this.#incarnationOf(node);
    const ownPrepares = prepares.filter((prepare) => orderOf(prepare.n, n) === 0);
    const ballotPromises = promises.filter(({ request }) => orderOf(request.n, n) === 0);
    const covers = ({ fromSlot, toSlot = Infinity }: PrepareSlots): boolean => fromSlot <= slot && slot <= toSlot;
    const count = (received: readonly { readonly from: NodeId }[], isOwn: boolean): number =>
      new Set(received.map(({ from }) => from)).size + (isOwn ? 1 : 0);
    this.proposed.push({
      ...this.at(node),
      isOwn: ownPrepares.length > 0,
      servers: this.#servers,
      promises: count(
        ballotPromises.filter(({ request }) => covers(request)),
        ownPrepares.some(covers),
      ),
      promisesForOthers: count(ballotPromises, ownPrepares.length > 0),
    });
  }

  #recordApply(node: NodeId, command: Command, result: unknown): void {
    if (!isRecord(command) || command.clientId === undefined) return;
    const { results } = this.#incarnationOf(node);
    const key = canonicalText([command.clientId, command.seq]);
    if (results.has(key) && !isEqual(results.get(key), result)) this.repeated.push(this.at(node));
    if (!results.has(key)) results.set(key, result);
  }
}

/** Returns the highest ballot in a received message or reply. */
function highestBallotIn(event: NodeEvent): Ballot | undefined {
  const candidates: readonly unknown[] =
    event.kind === 'message'
      ? [(event.message as { readonly n?: unknown }).n]
      : event.kind === 'reply' && isRecord(event.reply)
        ? [event.reply['n'], event.reply['promised']]
        : [];
  const ballots = candidates.filter((n): n is Ballot => n !== undefined && n !== null);
  return ballots.reduce<Ballot | undefined>(
    (highest, n) => (highest === undefined || isBelow(highest, n) ? n : highest),
    undefined,
  );
}
