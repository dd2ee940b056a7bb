import type { DiskOptions } from '../disk/disk.ts';
import { defined, invariant, InvariantError } from '../kernel/invariant.ts';
import { LatencyModel } from '../kernel/latency-model.ts';
import type { Mutable } from '../../base/utility-types.ts';
import { frozenCopy } from '../kernel/plain.ts';
import { randomFor } from '../kernel/random.ts';
import type { Adversaries } from '../node/behaviour.ts';
import { isClient, type Message, type Milliseconds, type NodeEvent, type NodeId } from '../node/node.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import { changedFields } from '../trace/trace.ts';
import type { StepEvent } from '../trace/typed-events.ts';
import { currentBreakpoint, type Breakpoint } from './calls.ts';
import { EffectDispatcher } from './effect-dispatcher.ts';
import { shapeFault, type Fault } from './code-error.ts';
import type { NodeInit, HostedNode, OpenNode, Settlement, StepInput, StepOutput } from './hosted-node.ts';
import { NodeHost, type Caller } from './node-host.ts';
import type { Choice, ScheduleStep } from './schedule.ts';
import type { PendingEvent, Envelope, FleetEnvironment } from './fleet-environment.ts';

/** How long a state machine takes for one command, in virtual milliseconds. */
export interface MachineOptions {
  readonly workMsMin: number;
  readonly workMsMax: number;
}

export const fastMachine: MachineOptions = { workMsMin: 0, workMsMax: 0 };

export interface FleetOptions {
  readonly seed: number;
  readonly servers: readonly NodeId[];
  readonly clients?: readonly NodeId[];
  /** The behaviour of each Byzantine node. Defaults to none. */
  readonly adversaries?: Adversaries;
  /** Each node's clock rate. Defaults to 1. */
  readonly clockRates?: Readonly<Record<NodeId, number>>;
  /** Instantiates a node's code, at the start and after each crash. */
  readonly open: OpenNode;
  /** Initial persistent fields, overriding those of a fresh server. */
  readonly start: Readonly<Record<NodeId, StateCopy>>;
  readonly disk: DiskOptions;
  readonly machine: MachineOptions;
  /** Replace a node's state with a copy before each event, to expose references held outside the state. */
  readonly exchangeStates: boolean;
  /** Called for each trace event. Returning true stops the run. */
  readonly onEvent: (event: TraceEvent) => boolean;
}

/** A failure in node code, and the event that was being handled. */
export interface NodeError {
  readonly node: NodeId;
  readonly event: NodeEvent | undefined;
  readonly fault: Fault;
  /** Console output of the failing step. */
  readonly output: readonly string[];
  /** If the code threw: the step as far as it got. */
  readonly progress?: Pick<StepEvent, 'before' | 'after' | 'changed'>;
  /** Set only when debugging. */
  readonly stopBefore?: Breakpoint;
}

/** Creates the first incarnation of every node. An incarnation lasts from a start to the next crash. */
export async function openFleet(options: FleetOptions): Promise<readonly HostedNode[]> {
  return Promise.all(allNodeIds(options).map(async (node) => openFirstIncarnation(options, node)));
}

/** Server ids followed by client ids. */
function allNodeIds({ servers, clients = [] }: FleetOptions): readonly NodeId[] {
  return [...servers, ...clients];
}

export function openFirstIncarnation(options: FleetOptions, node: NodeId): HostedNode | Promise<HostedNode> {
  return options.open({ life: 0, contents: options.start[node] ?? {}, ...commonInit(options, node) });
}

/** The `NodeInit` fields shared by all incarnations of a node. */
function commonInit(
  { servers, clients, seed, adversaries }: FleetOptions,
  node: NodeId,
): Omit<NodeInit, 'life' | 'contents'> {
  const adversary = adversaries?.[node];
  return { node, servers, seed, ...(clients && clients.length > 0 && { clients }), ...(adversary && { adversary }) };
}

/**
 * All nodes of a run. The fleet delivers events to them one at a time, dispatches their effects, and records the trace
 * and the schedule. Its `FleetEnvironment` supplies time and networking.
 */
export class Fleet {
  readonly nodes: ReadonlyMap<NodeId, NodeHost>;
  readonly servers: readonly NodeId[];
  /** Number of events handled so far. */
  handled = 0;
  error: NodeError | null = null;
  /** The steps taken so far, for replay. */
  readonly schedule: ScheduleStep[] = [];
  /** The next step's id. A replay sets it to match the original run. */
  nextStep = 1;
  readonly #options: FleetOptions;
  readonly #environment: FleetEnvironment;
  readonly #dispatcher: EffectDispatcher;
  #lastRequestId = 0;
  #stopped = false;
  /** Set during an asynchronous step. Resolves to the function that finishes the step. */
  #pendingStep: Promise<() => void> | null = null;

  constructor(options: FleetOptions, hosted: readonly HostedNode[], environment: FleetEnvironment) {
    const { seed, servers, disk, machine, adversaries = {}, clockRates } = options;
    this.#options = options;
    this.#environment = environment;
    this.#dispatcher = new EffectDispatcher(environment, {
      record: (event) => this.#record(event),
      hasStopped: () => this.hasStopped(),
      crash: (host) => this.#crash(host),
    });
    this.servers = servers;
    const ids = allNodeIds(options);
    const hosts = hosted.map((node, i) => {
      const id = defined(ids[i], 'an id for each node');
      const workLatency = new LatencyModel(machine.workMsMin, machine.workMsMax, randomFor(seed, `machine ${id}`));
      return new NodeHost(
        id,
        node,
        { options: disk, random: randomFor(seed, `disk ${id}`) },
        workLatency,
        clockRates?.[id],
      );
    });
    this.nodes = new Map(hosts.map((host) => [host.id, host]));
    this.#record({
      kind: 'begin',
      at: environment.now(),
      states: Object.fromEntries(hosts.map((host) => [host.id, host.recorded])),
      disks: Object.fromEntries(hosts.filter(({ id }) => !isClient(id)).map((host) => [host.id, host.disk.contents])),
      ...(Object.keys(adversaries).length > 0 && { adversaries }),
    });
    for (const host of hosts) if (host.held.fault) this.#fail(host, { kind: 'start' }, host.held.fault);
  }

  hasStopped(): boolean {
    return this.#stopped || this.error !== null;
  }

  /** Whether an asynchronous step is in progress. No other step may start until `settle` resolves. */
  isOpen(): boolean {
    return this.#pendingStep !== null;
  }

  node(id: NodeId): NodeHost {
    const host = this.nodes.get(id);
    if (!host) throw new RangeError(`No server is named ${id}; there are ${[...this.nodes.keys()].join(', ')}`);
    return host;
  }

  /** The latest state of each server that is up. */
  states(): ReadonlyMap<NodeId, StateCopy> {
    const up = this.servers.map((id) => this.node(id)).filter(({ isUp }) => isUp);
    return new Map(up.map(({ id, recorded }) => [id, recorded]));
  }

  /** Waits for the step in progress and any steps that it triggers. */
  async settle(): Promise<void> {
    while (this.#pendingStep) {
      const finishStep = await this.#pendingStep;
      this.#pendingStep = null;
      finishStep();
    }
  }

  /** Calls `next` with the value: immediately, or from `settle` if the value is a promise. */
  #continueWith<T>(value: T | Promise<T>, next: (value: T) => void): void {
    invariant(this.#pendingStep === null, 'each step to finish before the next one starts');
    if (value instanceof Promise) this.#pendingStep = value.then((awaited) => () => next(awaited));
    else next(value);
  }

  /** Closes all nodes so that the process that runs their code can release them. */
  close(): void {
    for (const { held } of this.nodes.values()) held.close();
  }

  // Operations on nodes.

  start(node: NodeId): void {
    this.#deliver(this.node(node), { do: 'start', node }, { event: { kind: 'start' } });
  }

  /** Submits a client request. A client node that is still busy with a request ignores it. */
  ask(node: NodeId, request: unknown): void {
    if (isClient(node) && !this.isFree(node)) return;
    const message = frozenCopy(request, undefined, 'the request');
    const caller: Caller = { kind: 'client', request: message };
    this.#deliver(this.node(node), { do: 'ask', node, message }, { event: { kind: 'client', message }, caller });
  }

  /** Whether the node has no unanswered client request. */
  isFree(node: NodeId): boolean {
    return ![...this.node(node).callers.values()].some(({ kind }) => kind === 'client');
  }

  /** Delivers a message as if `from` had sent it. */
  inject(from: NodeId, to: NodeId, original: Message): void {
    const message = frozenCopy(original, undefined, 'the message');
    const caller: Caller = { kind: 'server', from, request: message, call: undefined };
    this.#deliver(
      this.node(to),
      { do: 'inject', from, to, message },
      { event: { kind: 'message', from, message }, caller },
    );
  }

  /** Fires a timer. With `isInstant`, this is part of the step that set the timer rather than a new schedule step. */
  fire(node: NodeId, timer: string, isInstant = false): void {
    const host = this.node(node);
    host.timers.delete(timer);
    this.#deliver(host, isInstant ? null : { do: 'fire', node, timer }, { event: { kind: 'timer', name: timer } });
  }

  note(text: string): void {
    this.pass({ do: 'note', text }, { kind: 'note', at: this.#now, text });
  }

  /** Records a step that runs no node code: a lost message, a link change or a note. */
  pass(choice: Choice, event: Extract<TraceEvent, { kind: 'network' | 'links' | 'note' }>): void {
    this.#beginStep(choice);
    this.#record(event);
  }

  handle(pending: PendingEvent): void {
    if (!this.isAwaited(pending)) return;
    switch (pending.kind) {
      case 'envelope':
        return this.#arrive(pending.envelope);
      case 'timer':
        return this.#expire(pending);
      case 'give-up':
        return this.#deliver(
          pending.node,
          { do: 'give-up', ...pending.name },
          { event: { kind: 'timer', name: 'rpc timeout' }, settle: { kind: 'timeout', id: pending.id } },
        );
      case 'written':
        return this.#completeWrite(pending);
    }
  }

  /** A paused node first handles the events queued before the timer, which may cancel or restart it. */
  #expire(timer: Extract<PendingEvent, { kind: 'timer' }>): void {
    const { node: host, name, isInstant } = timer;
    if (host.isPaused) host.backlog.push(() => this.handle(timer));
    else this.fire(host.id, name, isInstant);
  }

  /**
   * Whether a pending event still applies, rather than being obsolete after a crash, a timer reset or a finished RPC.
   */
  isAwaited(pending: PendingEvent): boolean {
    switch (pending.kind) {
      case 'envelope': {
        const { to, id, reply } = pending.envelope;
        const host = this.node(to);
        // A reply only reaches the incarnation that sent the request. Duplicate and late RPC replies are dropped.
        return host.isUp && (!reply || (host.incarnation === reply.incarnation && host.rpcs.get(id) !== false));
      }
      case 'timer':
        return pending.node.timers.get(pending.name) === pending.setting;
      case 'give-up':
        return pending.node.incarnation === pending.life && pending.node.rpcs.get(pending.id) === true;
      case 'written':
        return pending.node.incarnation === pending.life;
    }
  }

  /** Crashes a node now, or after it has emitted `afterEffects` more effects. */
  crash(node: NodeId, afterEffects?: number): void {
    const host = this.node(node);
    if (!host.isUp) return;
    this.#beginStep({ do: 'crash', node, ...(afterEffects !== undefined && { afterEffects }) });
    if (afterEffects === undefined) this.#crash(host);
    else host.effectsUntilCrash = afterEffects;
  }

  /** Cancels a crash scheduled with `afterEffects`, if it hasn't happened yet. */
  disarm(node: NodeId): void {
    const host = this.node(node);
    if (host.effectsUntilCrash === Infinity) return;
    this.#beginStep({ do: 'disarm', node });
    host.effectsUntilCrash = Infinity;
  }

  restart(node: NodeId): void {
    const host = this.node(node);
    if (host.isUp) return;
    this.#beginStep({ do: 'restart', node });
    const init = { ...commonInit(this.#options, node), life: host.incarnation, contents: host.disk.contents };
    this.#continueWith(this.#options.open(init), (hosted) => {
      host.restart(hosted);
      if (hosted.fault) return this.#fail(host, { kind: 'start' }, hosted.fault);
      this.#record({ kind: 'restart', at: this.#now, node, state: host.recorded });
      this.#step(host, { event: { kind: 'start' } });
    });
  }

  pause(node: NodeId): void {
    const host = this.node(node);
    if (!host.isUp || host.isPaused) return;
    host.isPaused = true;
    this.#record({ kind: 'pause', at: this.#now, node });
  }

  /** Unpauses a node. Returns the deferred deliveries for the caller to run. */
  resume(node: NodeId): readonly (() => void)[] {
    const host = this.node(node);
    if (!host.isPaused) return [];
    host.isPaused = false;
    this.#record({ kind: 'resume', at: this.#now, node });
    return host.backlog.splice(0);
  }

  /** Lets the environment add network events to the trace. */
  record(event: Extract<TraceEvent, { kind: 'network' | 'links' }>): void {
    this.#record(event);
  }

  // Event delivery.

  #arrive({ name, from, to, message, id, incarnation, reply }: Envelope): void {
    const host = this.node(to);
    const choice: Choice = { do: 'deliver', ...name };
    if (!reply) {
      const caller: Caller = { kind: 'server', from, request: message, call: { id, incarnation } };
      return this.#deliver(host, choice, { event: { kind: 'message', from, message }, caller });
    }
    const event: NodeEvent = { kind: 'reply', from, request: message, reply: reply.value };
    if (host.rpcs.has(id)) this.#deliver(host, choice, { event, settle: { kind: 'reply', id, reply: reply.value } });
    else this.#deliver(host, choice, { event });
  }

  /** A write also completes while its node is paused, and the effects behind it leave. Only the node's step waits. */
  #completeWrite(write: Extract<PendingEvent, { kind: 'written' }>): void {
    const { node: host, contents, isInstant } = write;
    if (!isInstant) this.#beginStep({ do: 'written', node: host.id });
    host.finishWrite(write);
    this.#record({ kind: 'written', at: this.#now, node: host.id, disk: contents });
    // Emit the effects blocked by this write before notifying the node.
    this.#dispatcher.flush(host);
    this.#deliver(host, null, { event: { kind: 'durable' }, settle: { kind: 'written' } });
  }

  /**
   * Delivers an event, or defers it if the node is paused. `choice` is null if the event is part of an already recorded
   * step.
   */
  #deliver(host: NodeHost, choice: Choice | null, delivery: Delivery): void {
    if (!host.isUp) return;
    if (host.isPaused) {
      host.backlog.push(() => this.#deliver(host, choice, delivery));
      return;
    }
    const { settle } = delivery;
    if (settle && settle.kind !== 'written') {
      // The RPC may have finished while this delivery was deferred.
      if (!host.rpcs.get(settle.id)) return;
      host.rpcs.set(settle.id, false);
    }
    if (choice) this.#beginStep(choice);
    this.#step(host, delivery);
  }

  #step(host: NodeHost, { event, caller, settle }: Delivery): void {
    invariant(host.isUp && !host.isPaused, 'only a running node to take a step');
    this.handled++;
    const request = caller && ++this.#lastRequestId;
    if (caller && request !== undefined) host.callers.set(request, caller);
    const input: Mutable<StepInput> = { event, now: Math.floor(this.#now * host.clockRate), disk: host.disk.contents };
    if (request !== undefined) input.request = request;
    if (settle) input.settle = settle;
    if (this.#options.exchangeStates) input.exchange = true;
    const { incarnation } = host;
    this.#continueWith(host.held.step(input), (output) => {
      invariant(host.incarnation === incarnation, 'a step to end in the incarnation that began it');
      this.#finish(host, event, output);
    });
  }

  #finish(host: NodeHost, event: NodeEvent, { effects, after, digest, output, fault }: StepOutput): void {
    const before = host.recorded;
    const changed = changedFields(before, after);
    if (fault)
      return this.#fail(host, event, fault, { output, ...(fault.error && { progress: { before, after, changed } }) });
    host.recorded = after;
    const effectsAhead = host.outbox.length;
    for (const effect of effects) this.#dispatcher.enqueue(host, effect);
    const at = this.#now;
    const node = host.id;
    // Hot path: two literals are much faster than one with a conditional spread.
    const step: Mutable<StepEvent> =
      digest === undefined
        ? { kind: 'step', at, node, event, before, after, changed, output }
        : { kind: 'step', at, node, event, before, after, changed, digest, output };
    if (effectsAhead > 0) step.effectsAhead = effectsAhead;
    this.#record(step);
    this.#dispatcher.flush(host);
  }

  #crash(host: NodeHost): void {
    const unsent = host.crash();
    this.#record({ kind: 'crash', at: this.#now, node: host.id, unsent, disk: host.disk.contents });
  }

  // Trace and schedule recording.

  get #now(): Milliseconds {
    return this.#environment.now();
  }

  /** Appends a step to the schedule. Its id identifies the messages that it causes. */
  #beginStep(choice: Choice): void {
    this.#dispatcher.beginStep(this.nextStep);
    this.schedule.push({ id: this.nextStep++, at: this.#now, choice });
  }

  #fail(
    host: NodeHost,
    event: NodeEvent,
    fault: Fault,
    step: Pick<NodeError, 'output' | 'progress'> = { output: [] },
  ): void {
    this.error ??= { node: host.id, event, fault, ...step, ...currentBreakpoint() };
  }

  #record(event: TraceEvent): void {
    try {
      if (this.#options.onEvent(event)) this.#stopped = true;
    } catch (thrown) {
      if (thrown instanceof InvariantError) throw thrown;
      // Trace consumers rely on the contract's types, which node code may have violated.
      this.error ??= {
        node: 'node' in event ? event.node : '',
        event: undefined,
        fault: shapeFault(thrown),
        output: [],
        ...currentBreakpoint(),
      };
    }
  }
}

interface Delivery {
  readonly event: NodeEvent;
  readonly caller?: Caller;
  readonly settle?: Settlement;
}
