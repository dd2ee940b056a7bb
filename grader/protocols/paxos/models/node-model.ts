import { canonicalText, frozenCopy, isEqual, thawedCopy } from '../../../harness/kernel/plain.ts';
import {
  isClient,
  type Context,
  type Message,
  type NodeEvent,
  type NodeId,
  type NodeProgram,
} from '../../../harness/node/node.ts';
import type { Accept, PaxosMessage, PromiseReply } from '../messages.ts';
import type { AcceptorState, Ballot } from '../state.ts';
import type { BallotNumber, PaxosEvent, Value } from '../safety.ts';
import type { PlainModel } from './memoize-model.ts';

/** The cluster layout for a model that runs real node code. The node program is supplied separately. */
export interface NodeModelSpec {
  readonly kind: 'noded';
  readonly acceptors: readonly NodeId[];
  readonly proposers: readonly {
    /** C1, C2, ... */
    readonly id: NodeId;
    /** The acceptors that this proposer can reach. */
    readonly asks: readonly NodeId[];
    readonly value: Value;
    /** The maximum number of ballots it may start. */
    readonly times: number;
  }[];
}

/** A request in flight or, if `reply` is set, the promise that answers it. */
interface InFlightMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly reply?: Message;
}

interface State {
  readonly nodes: Readonly<Record<NodeId, object>>;
  readonly disks: Readonly<Record<NodeId, object>>;
  /** Messages in flight, sorted by canonical text so that send order does not distinguish states. */
  readonly flying: readonly InFlightMessage[];
  /** Number of ballots that each proposer has started. */
  readonly begun: Readonly<Record<NodeId, number>>;
}

/** The delivery of a message, or the start of ballot `n` by the proposer named in `begins`. */
type Event = (InFlightMessage & { readonly n: BallotNumber }) | { readonly n: BallotNumber; readonly begins: NodeId };

/** A node's state, disk and sent messages after one step. */
interface NodeStepResult {
  readonly node: object;
  readonly disk: object;
  readonly sent: readonly InFlightMessage[];
}

/**
 * A model that runs the nodes of tasks 11 and 12. Writes complete immediately and nodes never crash. A message is
 * delivered at most once, at any time; nacks and `accepted` replies are dropped. Throws if the code waits (an RPC or
 * `await`).
 */
export class NodeModel implements PlainModel<State, Event> {
  readonly acceptors: readonly NodeId[];
  readonly start: State;
  readonly #program: NodeProgram<object>;
  readonly #proposers: NodeModelSpec['proposers'];
  /** Cached step results, keyed by node id, state, disk and event. */
  readonly #stepCache = new Map<string, NodeStepResult>();

  constructor({ acceptors, proposers }: NodeModelSpec, program: NodeProgram<object>) {
    this.#program = program;
    this.acceptors = acceptors;
    this.#proposers = proposers;
    const begun = Object.fromEntries(proposers.map(({ id }) => [id, 0]));
    const fresh = [...acceptors, ...Object.keys(begun)].map((id): [NodeId, object] => [
      id,
      program.fresh(id, this.#peersOf(id)),
    ]);
    this.start = {
      nodes: Object.fromEntries(fresh),
      disks: Object.fromEntries(fresh.map(([id, node]) => [id, this.#durableFieldsOf(node)])),
      flying: [],
      begun,
    };
  }

  #peersOf(id: NodeId): readonly NodeId[] {
    return isClient(id) ? this.acceptors : this.acceptors.filter((other) => other !== id);
  }

  events(state: State): readonly Event[] {
    const arrivals = state.flying.map((flying): Event => ({ ...flying, n: this.#messageBallotNumber(flying.message) }));
    const ballotStarts = this.#proposers.flatMap(({ id, times }): Event[] => {
      const begun = state.begun[id] ?? 0;
      if (begun >= times) return [];
      const [first] = this.#startBallot(state, id).sent;
      // The first message of a trial step reveals the ballot that the proposer would use.
      return first ? [{ n: this.#messageBallotNumber(first.message), begins: id }] : [];
    });
    return [...ballotStarts, ...arrivals];
  }

  step(state: State, event: Event): { readonly state: State; readonly happened: readonly PaxosEvent[] } {
    if ('begins' in event) {
      const id = event.begins;
      return this.#applyStep(
        { ...state, begun: { ...state.begun, [id]: (state.begun[id] ?? 0) + 1 } },
        id,
        this.#startBallot(state, id),
        undefined,
      );
    }
    const { n: _n, ...flying } = event;
    const remaining = state.flying.filter((item) => !isEqual(item, flying));
    const { from, to, message, reply } = flying;
    const nodeEvent: NodeEvent = reply
      ? { kind: 'reply', from, request: message, reply }
      : { kind: 'message', from, message };
    return this.#applyStep({ ...state, flying: remaining }, to, this.#cachedStep(state, to, nodeEvent, flying), flying);
  }

  #durableFieldsOf(node: object): object {
    return frozenCopy(
      Object.fromEntries(
        this.#program.durable
          .filter((field) => field in node)
          .map((field) => [field, (node as Record<string, unknown>)[field]]),
      ),
    );
  }

  #startBallot(state: State, id: NodeId): NodeStepResult {
    const value = this.#proposers.find((item) => item.id === id)?.value;
    const nodeEvent: NodeEvent =
      state.begun[id] === 0 ? { kind: 'client', message: { propose: value } } : { kind: 'timer', name: 'retry' };
    return this.#cachedStep(state, id, nodeEvent, undefined);
  }

  #cachedStep(state: State, id: NodeId, event: NodeEvent, delivered: InFlightMessage | undefined): NodeStepResult {
    const key = canonicalText([id, state.nodes[id], state.disks[id], event]);
    return this.#stepCache.getOrInsertComputed(key, () => this.#runStep(state, id, event, delivered));
  }

  #runStep(state: State, id: NodeId, event: NodeEvent, delivered: InFlightMessage | undefined): NodeStepResult {
    const node = thawedCopy(state.nodes[id] ?? {});
    let disk = state.disks[id] ?? {};
    const sent: InFlightMessage[] = [];
    const sendReply = (reply: unknown): void => {
      // Deliver only promises: a proposer needs no other reply to propose.
      if (delivered && (reply as Message | undefined)?.type === 'promise')
        sent.push({ from: id, to: delivered.from, message: delivered.message, reply: frozenCopy(reply as Message) });
    };
    const rejectWaiting = (): never => {
      throw new Error("Code that waits can't be explored as a model.");
    };
    const context: Context = {
      id,
      peers: this.#peersOf(id),
      request: event.kind === 'timer' ? undefined : 1,
      disk: disk as Record<string, unknown>,
      send: (to, message) => {
        if (this.#isLinked(id, to)) sent.push({ from: id, to, message: frozenCopy(message) });
      },
      persist: () => {
        disk = this.#durableFieldsOf(node);
        // The write is already complete. Awaiting it throws, because the continuation would need another step.
        return { then: rejectWaiting } as unknown as Promise<void>;
      },
      reply: sendReply,
      rpc: rejectWaiting,
      after: rejectWaiting,
      work: rejectWaiting,
      runExclusive: rejectWaiting,
      setTimer: () => undefined,
      cancelTimer: () => undefined,
      now: () => 0,
      random: () => 0,
      apply: () => undefined,
      decide: () => undefined,
    };
    const before = state.nodes[id] ?? {};
    const result = this.#program.step(node, event, context);
    if (result instanceof Promise) {
      result.catch(() => undefined);
      rejectWaiting();
    }
    sendReply(result);
    this.#program.afterStep?.(node, before, context);
    return { node: frozenCopy(node, before), disk, sent };
  }

  #isLinked(from: NodeId, to: NodeId): boolean {
    const [proposer, acceptor] = isClient(from) ? [from, to] : [to, from];
    return this.#proposers.find(({ id }) => id === proposer)?.asks.includes(acceptor) ?? false;
  }

  #applyStep(
    state: State,
    id: NodeId,
    { node, disk, sent }: NodeStepResult,
    delivered: InFlightMessage | undefined,
  ): { readonly state: State; readonly happened: readonly PaxosEvent[] } {
    const flying = [...state.flying, ...sent.filter((item) => !state.flying.some((other) => isEqual(other, item)))];
    const inOrder = flying.map((item) => [canonicalText(item), item] as const).sort(([a], [b]) => (a < b ? -1 : 1));
    const after = {
      ...state,
      nodes: { ...state.nodes, [id]: node },
      disks: { ...state.disks, [id]: disk },
      flying: inOrder.map(([, item]) => item),
    };
    return {
      state: after,
      happened: isClient(id)
        ? this.#proposerEvents(sent)
        : this.#acceptorEvents(id, state.disks[id] as AcceptorState, disk as AcceptorState, sent, delivered),
    };
  }

  #proposerEvents(sent: readonly InFlightMessage[]): readonly PaxosEvent[] {
    const proposals = sent.flatMap(({ message }): PaxosEvent[] =>
      message.type === 'accept'
        ? [{ type: 'accept', n: this.#messageBallotNumber(message), v: (message as Accept).v as Value }]
        : [],
    );
    return proposals.filter((item, i) => proposals.findIndex((other) => isEqual(other, item)) === i);
  }

  #acceptorEvents(
    id: NodeId,
    before: AcceptorState,
    after: AcceptorState,
    sent: readonly InFlightMessage[],
    delivered: InFlightMessage | undefined,
  ): readonly PaxosEvent[] {
    const isVote = after.acceptedN !== null && !isEqual(before.acceptedN, after.acceptedN);
    const votes: PaxosEvent[] = isVote
      ? [{ type: 'accepted', from: id, n: this.#ballotNumber(after.acceptedN as Ballot), v: after.acceptedV as Value }]
      : [];
    const promises = sent.flatMap(({ reply }): PaxosEvent[] => {
      const { acceptedN, acceptedV } = reply as PromiseReply;
      return delivered && reply
        ? [
            {
              type: 'promise',
              from: id,
              n: this.#messageBallotNumber(delivered.message),
              acceptedN: acceptedN === null ? null : this.#ballotNumber(acceptedN),
              acceptedV: acceptedV as Value,
            },
          ]
        : [];
    });
    return [...votes, ...promises];
  }

  #messageBallotNumber(message: Message): BallotNumber {
    return this.#ballotNumber((message as PaxosMessage).n);
  }

  /** Numbers ballots from 1, by round and then by proposer id. Assumes the format of task 11's reference solution. */
  #ballotNumber(ballot: Ballot): BallotNumber {
    const { round, id } = ballot as { readonly round: number; readonly id: NodeId };
    const ids = this.#proposers.map((item) => item.id).sort();
    return (round - 1) * ids.length + ids.indexOf(id) + 1;
  }
}
