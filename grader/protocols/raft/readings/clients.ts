import { canonicalText, isRecord } from '../../../harness/kernel/plain.ts';
import {
  isDenial,
  isKvRequest,
  requestIdOf,
  type KvOperation,
  type KvOutcome,
  type KvReply,
  type KvRequest,
} from '../../../harness/node/kv.ts';
import { isClient, type Milliseconds, type NodeId } from '../../../harness/node/node.ts';
import { lastIndexOf, entryOf, type RaftCopy } from '../reading.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { Confirmations } from './confirmations.ts';
import type { StepEvent } from '../../../harness/protocol/lore.ts';
import { readAll, TraceReader, type Place, type TestTrace } from '../../../harness/protocol/readings.ts';

/** What clients did in the shown runs, and how servers served them. */
export interface ClientReadings {
  readonly operations: readonly Operation[];
  /** A server gave a read its result. */
  readonly reads: readonly ServedRead[];
  /** A server answered a definite error to what it had put into its log, or handed on to another server. */
  readonly denials: readonly Denial[];
}

/** A client's operation, from its invocation on. */
export interface Operation {
  readonly test: string;
  readonly client: NodeId;
  readonly operation: KvOperation;
  /** What it sent for it, in order, each with what it heard before the operation was over. */
  readonly attempts: readonly Attempt[];
  readonly outcome?: KvOutcome;
}

export interface Attempt {
  readonly to: NodeId;
  readonly clientId: string;
  readonly seq: number;
  reply?: KvReply;
}

export interface ServedRead extends Place {
  readonly wasLeader: boolean;
  /** Whether it is a command in some server's log. */
  readonly isLogged: boolean;
  /** Whether the server answered in the very step in which the request arrived. */
  readonly isAtOnce: boolean;
  /** Whether a majority has answered, in the server's term, to messages that it sent after the request had arrived. */
  readonly isConfirmed: boolean;
  /** So long ago it sent the last messages to which a majority has answered so; Infinity for never. */
  readonly confirmedMsAgo: Milliseconds;
}

export interface Denial extends Place {
  readonly request: KvRequest;
  readonly code: number;
}

/** Reads traces of tests. */
export function readClients(traces: readonly TestTrace[]): ClientReadings {
  return readAll<ClientReadings>(traces, ClientReader);
}

/** A request that a server has in hand. */
interface InHand {
  readonly from: NodeId;
  readonly text: string;
  readonly request: KvRequest;
  readonly arrivedMs: Milliseconds;
  /** It is in the server's log by now because of this, or in another server's hands. */
  isAtLarge: boolean;
}

type Mutable = { -readonly [Field in keyof Operation]: Operation[Field] } & { readonly attempts: Attempt[] };
type Leave = Extract<TraceEvent, { kind: 'leave' }>;

class ClientReader extends TraceReader implements ClientReadings {
  readonly operations: Mutable[] = [];
  readonly reads: ServedRead[] = [];
  readonly denials: Denial[] = [];
  readonly #open = new Map<NodeId, Mutable>();
  readonly #states = new Map<NodeId, RaftCopy>();
  readonly #inHand = new Map<NodeId, InHand[]>();
  /** What each server's last step was about. */
  readonly #lastArrivals = new Map<NodeId, InHand>();
  readonly #logged = new Set<string>();
  #confirmations = new Confirmations(0);

  read(event: TraceEvent): void {
    switch (event.kind) {
      case 'begin':
        this.#confirmations = new Confirmations(Object.keys(event.disks).length);
        return;
      case 'crash':
        this.#inHand.delete(event.node);
        return this.#confirmations.forget(event.node);
      case 'step':
        return isClient(event.node) ? this.#readClientStep(event) : this.#readServerStep(event);
      case 'leave':
        return isClient(event.node) ? this.#readClientDeparture(event) : this.#readServerDeparture(event);
      default:
        return;
    }
  }

  #readClientStep({ node, event }: StepEvent): void {
    if (event.kind === 'client') {
      const operation: Mutable = {
        test: this.at(node).test,
        client: node,
        operation: event.message as KvOperation,
        attempts: [],
      };
      this.#open.set(node, operation);
      this.operations.push(operation);
    } else if (event.kind === 'reply') {
      const { seq } = event.request as KvRequest;
      const asked = this.#open
        .get(node)
        ?.attempts.find((one) => one.to === event.from && one.seq === seq && one.reply === undefined);
      if (asked) asked.reply = event.reply as KvReply;
    }
  }

  #readClientDeparture({ node, departure }: Leave): void {
    const operation = this.#open.get(node);
    if (departure.kind === 'send' && isKvRequest(departure.message)) {
      const { clientId, seq } = departure.message;
      operation?.attempts.push({ to: departure.to, clientId, seq });
    } else if (departure.kind === 'answer' && operation) {
      operation.outcome = departure.reply as KvOutcome;
      this.#open.delete(node);
    }
  }

  #readServerStep(step: StepEvent): void {
    const { node, event, changed } = step;
    const before = step.before as unknown as RaftCopy;
    const after = step.after as unknown as RaftCopy;
    this.#states.set(node, after);
    this.#lastArrivals.delete(node);
    if (changed.includes('log')) this.#readLog(after);
    if (event.kind === 'reply') this.#confirmations.hear(node, event.from, event.request, event.reply, after);
    if (event.kind !== 'message' || !isKvRequest(event.message)) return;
    const request = event.message;
    const isAtLarge =
      changed.includes('log') &&
      lastIndexOf(after) > lastIndexOf(before) &&
      requestIdOf(entryOf(after, lastIndexOf(after))?.command) === requestIdOf(request);
    const arrival: InHand = { from: event.from, text: canonicalText(request), request, arrivedMs: step.at, isAtLarge };
    this.#lastArrivals.set(node, arrival);
    this.#inHand.set(node, [...(this.#inHand.get(node) ?? []), arrival]);
  }

  #readLog({ log }: RaftCopy): void {
    for (const { command } of log)
      if (isRecord(command) && command.op === 'get') this.#logged.add(requestIdOf(command));
  }

  #readServerDeparture({ node, at, departure }: Leave): void {
    if (departure.kind === 'send') {
      if (!isKvRequest(departure.message)) return this.#confirmations.send(node, departure.to, departure.message, at);
      const handedOn = requestIdOf(departure.message);
      for (const one of this.#inHand.get(node) ?? []) if (requestIdOf(one.request) === handedOn) one.isAtLarge = true;
    } else if (departure.kind === 'reply' && isKvRequest(departure.request)) {
      const text = canonicalText(departure.request);
      const served = this.#inHand.get(node)?.find((one) => one.from === departure.to && one.text === text);
      if (!served) return;
      this.#inHand.set(
        node,
        (this.#inHand.get(node) ?? []).filter((one) => one !== served),
      );
      this.#readReply(node, served, departure.reply as KvReply, at);
    }
  }

  #readReply(node: NodeId, served: InHand, reply: KvReply, at: Milliseconds): void {
    const { request } = served;
    const isResult = reply.type !== 'error' || reply.code === 20;
    if (request.type === 'read' && isResult) {
      const confirmedMs = this.#confirmations.latest(node);
      this.reads.push({
        ...this.at(node),
        wasLeader: this.#states.get(node)?.role === 'leader',
        isLogged: this.#logged.has(requestIdOf(request)),
        isAtOnce: this.#lastArrivals.get(node) === served,
        isConfirmed: confirmedMs >= served.arrivedMs,
        confirmedMsAgo: at - confirmedMs,
      });
    }
    if (request.type !== 'read' && served.isAtLarge && reply.type === 'error' && isDenial(reply.code))
      this.denials.push({ ...this.at(node), request, code: reply.code });
  }
}
