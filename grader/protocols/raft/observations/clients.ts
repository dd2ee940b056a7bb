import type { Mutable } from '../../../base/utility-types.ts';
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
import { isClient, type Milliseconds, type NodeId, type Message } from '../../../harness/node/node.ts';
import { readAll, type ObservationSite, type TestTrace } from '../../../harness/protocol/observations.ts';
import type { Emission, StepEvent, TypedEffect } from '../../../harness/trace/typed-events.ts';
import { ClusterObserver } from '../../cluster-observer.ts';
import { lastIndexOf, entryOf, type RaftStateCopy, type RaftTypes } from '../trace-types.ts';

/**
 * Tracks when each leader was last confirmed by a majority. A reply in the leader's term proves that the peer still
 * followed it when the request was sent.
 */
class Confirmations {
  readonly #servers: number;
  readonly #sent = new Map<string, { readonly text: string; readonly at: Milliseconds }[]>();
  readonly #confirmedAt = new Map<NodeId, Map<NodeId, Milliseconds>>();

  constructor(servers: number) {
    this.#servers = servers;
  }

  recordSend(from: NodeId, to: NodeId, message: Message, at: Milliseconds): void {
    const link = `${from} ${to}`;
    this.#sent.set(link, [...(this.#sent.get(link) ?? []), { text: canonicalText(message), at }]);
  }

  recordReply(
    node: NodeId,
    from: NodeId,
    request: Message,
    reply: unknown,
    { currentTerm, role }: RaftStateCopy,
  ): void {
    const link = `${node} ${from}`;
    const sent = this.#sent.get(link) ?? [];
    const text = canonicalText(request);
    const original = sent.find((item) => item.text === text);
    if (!original) return;
    this.#sent.set(
      link,
      sent.filter((item) => item !== original),
    );
    if (
      role !== 'leader' ||
      request.type === 'RequestVote' ||
      (reply as { readonly term?: unknown } | null)?.term !== currentTerm
    )
      return;
    const byPeer = this.#confirmedAt.get(node) ?? new Map<NodeId, Milliseconds>();
    this.#confirmedAt.set(node, byPeer.set(from, Math.max(original.at, byPeer.get(from) ?? 0)));
  }

  /** Returns the latest send time confirmed by a majority, counting the server itself; -Infinity if there is none. */
  lastConfirmedAt(node: NodeId): Milliseconds {
    const times = [...(this.#confirmedAt.get(node)?.values() ?? [])].sort((a, b) => b - a);
    return times[Math.floor(this.#servers / 2) - 1] ?? -Infinity;
  }

  /** Clears a server's confirmations after a crash. */
  forget(node: NodeId): void {
    this.#confirmedAt.delete(node);
  }
}

/** Facts from traces about client operations and how servers handled them. Used to diagnose task 10 mistakes. */
export interface ClientObservations {
  readonly operations: readonly ObservedOperation[];
  /** A server returned the result of a read. */
  readonly reads: readonly ServedRead[];
  /** A server returned a definite error for a request that it had already appended or forwarded. */
  readonly denials: readonly DefiniteErrorObservation[];
}

/** A client operation. `outcome` is absent if it never finished. */
export interface ObservedOperation {
  readonly test: string;
  readonly client: NodeId;
  readonly operation: KvOperation;
  /** The requests sent for it, in order, with any replies received before it finished. */
  readonly attempts: readonly Attempt[];
  readonly outcome?: KvOutcome;
}

export interface Attempt {
  readonly to: NodeId;
  readonly clientId: string;
  readonly seq: number;
  reply?: KvReply;
}

export interface ServedRead extends ObservationSite {
  readonly wasLeader: boolean;
  /** Whether a leader of a later term had been elected. */
  readonly wasReplaced: boolean;
  /** Whether the read was appended to any server's log. */
  readonly isLogged: boolean;
  /** Whether the server replied in the step that received the request. */
  readonly isAtOnce: boolean;
  /** Whether a majority acknowledged, in the server's term, messages that it sent after the read arrived. */
  readonly isConfirmed: boolean;
  /** Time since the server sent the latest messages that a majority acknowledged; Infinity if there are none. */
  readonly confirmedMsAgo: Milliseconds;
}

export interface DefiniteErrorObservation extends ObservationSite {
  readonly request: KvRequest;
  readonly code: number;
}

export function observeClients(traces: readonly TestTrace[]): ClientObservations {
  return readAll<ClientObservations>(traces, ClientObserver);
}

/** A request that a server has received and not yet answered. */
interface PendingRequest {
  readonly from: NodeId;
  readonly text: string;
  readonly request: KvRequest;
  readonly arrivedMs: Milliseconds;
  /** Whether the server has appended or forwarded the request. */
  mayTakeEffect: boolean;
}

type MutableOperation = Mutable<ObservedOperation> & {
  readonly attempts: Attempt[];
};

class ClientObserver extends ClusterObserver<RaftTypes> implements ClientObservations {
  readonly operations: MutableOperation[] = [];
  readonly reads: ServedRead[] = [];
  readonly denials: DefiniteErrorObservation[] = [];
  readonly #activeOperations = new Map<NodeId, MutableOperation>();
  readonly #pendingRequests = new Map<NodeId, PendingRequest[]>();
  /** The request that each server received in its latest step, if any. */
  readonly #lastArrivals = new Map<NodeId, PendingRequest>();
  readonly #loggedReads = new Set<string>();
  #confirmations = new Confirmations(0);
  #latestLeaderTerm = 0;

  protected override onBegin(): void {
    this.#confirmations = new Confirmations(this.disks.size);
  }

  protected override onCrash(node: NodeId): void {
    this.#pendingRequests.delete(node);
    this.#confirmations.forget(node);
  }

  protected onStep(step: StepEvent<RaftTypes>): void {
    return isClient(step.node) ? this.#readClientStep(step) : this.#readServerStep(step);
  }

  protected onEffect(emission: Emission<TypedEffect<RaftTypes>>): void {
    return isClient(emission.node) ? this.#readClientEffect(emission) : this.#readServerEffect(emission);
  }

  #readClientStep({ node, event }: StepEvent<RaftTypes>): void {
    if (event.kind === 'client') {
      const operation: MutableOperation = {
        test: this.at(node).test,
        client: node,
        operation: event.message as KvOperation,
        attempts: [],
      };
      this.#activeOperations.set(node, operation);
      this.operations.push(operation);
    } else if (event.kind === 'reply') {
      const { seq } = event.request as KvRequest;
      const attempt = this.#activeOperations
        .get(node)
        ?.attempts.find((item) => item.to === event.from && item.seq === seq && item.reply === undefined);
      if (attempt) attempt.reply = event.reply as KvReply;
    }
  }

  #readClientEffect({ node, effect }: Emission<TypedEffect<RaftTypes>>): void {
    const operation = this.#activeOperations.get(node);
    if (effect.kind === 'send' && isKvRequest(effect.message)) {
      const { clientId, seq } = effect.message;
      operation?.attempts.push({ to: effect.to, clientId, seq });
    } else if (effect.kind === 'answer' && operation) {
      operation.outcome = effect.reply as KvOutcome;
      this.#activeOperations.delete(node);
    }
  }

  #readServerStep(step: StepEvent<RaftTypes>): void {
    const { node, event, before, after, changed } = step;
    if (after.role === 'leader') this.#latestLeaderTerm = Math.max(this.#latestLeaderTerm, after.currentTerm);
    this.#lastArrivals.delete(node);
    if (changed.includes('log')) this.#readLog(after);
    if (event.kind === 'reply') this.#confirmations.recordReply(node, event.from, event.request, event.reply, after);
    if (event.kind !== 'message' || !isKvRequest(event.message)) return;
    const request = event.message;
    const mayTakeEffect =
      changed.includes('log') &&
      lastIndexOf(after) > lastIndexOf(before) &&
      requestIdOf(entryOf(after, lastIndexOf(after))?.command) === requestIdOf(request);
    const arrival: PendingRequest = {
      from: event.from,
      text: canonicalText(request),
      request,
      arrivedMs: step.at,
      mayTakeEffect,
    };
    this.#lastArrivals.set(node, arrival);
    this.#pendingRequests.set(node, [...(this.#pendingRequests.get(node) ?? []), arrival]);
  }

  #readLog({ log }: RaftStateCopy): void {
    for (const { command } of log)
      if (isRecord(command) && command.op === 'get') this.#loggedReads.add(requestIdOf(command));
  }

  #readServerEffect({ node, at, effect }: Emission<TypedEffect<RaftTypes>>): void {
    if (effect.kind === 'send') {
      if (!isKvRequest(effect.message)) return this.#confirmations.recordSend(node, effect.to, effect.message, at);
      const forwardedId = requestIdOf(effect.message);
      for (const item of this.#pendingRequests.get(node) ?? [])
        if (requestIdOf(item.request) === forwardedId) item.mayTakeEffect = true;
    } else if (effect.kind === 'reply' && isKvRequest(effect.request)) {
      const text = canonicalText(effect.request);
      const served = this.#pendingRequests.get(node)?.find((item) => item.from === effect.to && item.text === text);
      if (!served) return;
      this.#pendingRequests.set(
        node,
        (this.#pendingRequests.get(node) ?? []).filter((item) => item !== served),
      );
      this.#readReply(node, served, effect.reply as KvReply, at);
    }
  }

  #readReply(node: NodeId, served: PendingRequest, reply: KvReply, at: Milliseconds): void {
    const { request } = served;
    // Error 20 means that the key does not exist, which is a valid result of a read.
    const isResult = reply.type !== 'error' || reply.code === 20;
    if (request.type === 'read' && isResult) {
      const confirmedMs = this.#confirmations.lastConfirmedAt(node);
      this.reads.push({
        ...this.at(node),
        wasLeader: this.states.get(node)?.role === 'leader',
        wasReplaced: (this.states.get(node)?.currentTerm ?? 0) < this.#latestLeaderTerm,
        isLogged: this.#loggedReads.has(requestIdOf(request)),
        isAtOnce: this.#lastArrivals.get(node) === served,
        isConfirmed: confirmedMs >= served.arrivedMs,
        confirmedMsAgo: at - confirmedMs,
      });
    }
    if (request.type !== 'read' && served.mayTakeEffect && reply.type === 'error' && isDenial(reply.code))
      this.denials.push({ ...this.at(node), request, code: reply.code });
  }
}
