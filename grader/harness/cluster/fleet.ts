import type { DiskOptions } from '../disk/disk.ts';
import { Pace } from '../kernel/pace.ts';
import { frozenCopy } from '../kernel/plain.ts';
import { randomFor } from '../kernel/random.ts';
import type { Adversaries } from '../node/behaviour.ts';
import { isClient, type Message, type Milliseconds, type NodeEvent, type NodeId } from '../node/node.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import { changedFields } from '../trace/trace.ts';
import { stopHere, type StopBefore } from './calls.ts';
import { Departures } from './departures.ts';
import { shapeFault, type Fault } from './fault.ts';
import type { Birth, HeldNode, OpenNode, Settlement, StepInput, StepOutput } from './held-node.ts';
import { NodeHost, type Caller } from './node-host.ts';
import type { Choice, ScheduleStep } from './schedule.ts';
import type { Due, Parcel, Surroundings } from './surroundings.ts';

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
  /** Who is faulty, and how; nobody unless given. */
  readonly adversaries?: Adversaries;
  /** How fast each one's clock runs, 1 unless given. */
  readonly clockRates?: Readonly<Record<NodeId, number>>;
  readonly open: OpenNode;
  /** Persistent fields to start with, in place of a fresh server's. */
  readonly start: Readonly<Record<NodeId, StateCopy>>;
  readonly disk: DiskOptions;
  readonly machine: MachineOptions;
  /** Exchanges every node's state for an equal copy before each event. */
  readonly exchangeStates: boolean;
  /** Sees each event as it is recorded; returning true stops the run. */
  readonly onEvent: (event: TraceEvent) => boolean;
}

/** Node code failed: what it did, and what it was handling. */
export interface NodeError {
  readonly node: NodeId;
  readonly event: NodeEvent | undefined;
  readonly fault: Fault;
  /** What it had printed in that step. */
  readonly output: readonly string[];
  /** Set while somebody debugs. */
  readonly stopBefore?: StopBefore;
}

/** Opens the first life of every server. */
export async function openFleet(options: FleetOptions): Promise<readonly HeldNode[]> {
  return Promise.all(nodesIn(options).map(async (node) => firstLife(options, node)));
}

/** The servers, and then the clients. */
function nodesIn({ servers, clients = [] }: FleetOptions): readonly NodeId[] {
  return [...servers, ...clients];
}

export function firstLife(options: FleetOptions, node: NodeId): HeldNode | Promise<HeldNode> {
  return options.open({ life: 0, contents: options.start[node] ?? {}, ...parentage(options, node) });
}

/** What is the same for every life of a node. */
function parentage(
  { servers, clients, seed, adversaries }: FleetOptions,
  node: NodeId,
): Omit<Birth, 'life' | 'contents'> {
  const adversary = adversaries?.[node];
  return { node, servers, seed, ...(clients && clients.length > 0 && { clients }), ...(adversary && { adversary }) };
}

/**
 * The servers, and what happens to them one event at a time: effects leave in order, writes hold
 * up what is behind them, crashes fall between effects. It knows no clock and no network.
 */
export class Fleet {
  readonly nodes: ReadonlyMap<NodeId, NodeHost>;
  readonly servers: readonly NodeId[];
  /** Number of events handled so far. */
  handled = 0;
  error: NodeError | null = null;
  /** What was done to the servers so far. */
  readonly schedule: ScheduleStep[] = [];
  /** Id of the next step; a replay sets it to what it was in the run that it replays. */
  nextStep = 1;
  readonly #options: FleetOptions;
  readonly #around: Surroundings;
  readonly #departures: Departures;
  #requests = 0;
  #stopped = false;
  /** What goes on when the code, or its promises, have answered. */
  #open: Promise<() => void> | null = null;

  constructor(options: FleetOptions, held: readonly HeldNode[], around: Surroundings) {
    const { seed, servers, disk, machine, adversaries = {}, clockRates } = options;
    this.#options = options;
    this.#around = around;
    this.#departures = new Departures(around, {
      record: (event) => this.#record(event),
      hasStopped: () => this.hasStopped(),
      crash: (host) => this.#crash(host),
    });
    this.servers = servers;
    const ids = nodesIn(options);
    const hosts = held.map((node, i) => {
      const id = ids[i] as NodeId;
      const pace = new Pace(machine.workMsMin, machine.workMsMax, randomFor(seed, `machine ${id}`));
      return new NodeHost(id, node, { options: disk, random: randomFor(seed, `disk ${id}`) }, pace, clockRates?.[id]);
    });
    this.nodes = new Map(hosts.map((host) => [host.id, host]));
    this.#record({
      kind: 'begin',
      at: around.now(),
      states: Object.fromEntries(hosts.map((host) => [host.id, host.recorded])),
      disks: Object.fromEntries(hosts.filter(({ id }) => !isClient(id)).map((host) => [host.id, host.disk.contents])),
      ...(Object.keys(adversaries).length > 0 && { adversaries }),
    });
    for (const host of hosts) if (host.held.fault) this.#fail(host, { kind: 'start' }, host.held.fault);
  }

  hasStopped(): boolean {
    return this.#stopped || this.error !== null;
  }

  /** True while the code's answer to a step is awaited; nothing else may happen meanwhile. */
  isOpen(): boolean {
    return this.#open !== null;
  }

  node(id: NodeId): NodeHost {
    const host = this.nodes.get(id);
    if (!host) throw new RangeError(`No server is named ${id}; there are ${[...this.nodes.keys()].join(', ')}`);
    return host;
  }

  /** The servers that are up, as they stood after their last step. */
  states(): ReadonlyMap<NodeId, StateCopy> {
    const up = this.servers.map((id) => this.node(id)).filter(({ isUp }) => isUp);
    return new Map(up.map(({ id, recorded }) => [id, recorded]));
  }

  /** Waits for the step in hand, and for those that it leads to. */
  async settle(): Promise<void> {
    while (this.#open) {
      const goOn = await this.#open;
      this.#open = null;
      goOn();
    }
  }

  /** Goes on with a value that is here, or when it comes. */
  #when<T>(value: T | Promise<T>, next: (value: T) => void): void {
    if (this.#open) throw new Error('A step was begun before the one in hand was over.');
    if (value instanceof Promise) this.#open = value.then((awaited) => () => next(awaited));
    else next(value);
  }

  /** The run is over: whoever holds the code may forget the nodes. */
  close(): void {
    for (const { held } of this.nodes.values()) held.close();
  }

  // What may happen to a server.

  start(node: NodeId): void {
    this.#deliver(this.node(node), { do: 'start', node }, { event: { kind: 'start' } });
  }

  /** A client's request; a client among the nodes does one thing at a time. */
  ask(node: NodeId, request: unknown): void {
    if (isClient(node) && !this.isFree(node)) return;
    const message = frozenCopy(request, undefined, 'the request');
    const caller: Caller = { kind: 'client', request: message };
    this.#deliver(this.node(node), { do: 'ask', node, message }, { event: { kind: 'client', message }, caller });
  }

  /** Whether nothing that it was asked is unanswered. */
  isFree(node: NodeId): boolean {
    return ![...this.node(node).callers.values()].some(({ kind }) => kind === 'client');
  }

  /** A message as if `from` had sent it. */
  inject(from: NodeId, to: NodeId, given: Message): void {
    const message = frozenCopy(given, undefined, 'the message');
    const caller: Caller = { kind: 'server', from, request: message, call: undefined };
    this.#deliver(
      this.node(to),
      { do: 'inject', from, to, message },
      { event: { kind: 'message', from, message }, caller },
    );
  }

  /** `isInstant` where it is part of the step that set the timer. */
  fire(node: NodeId, timer: string, isInstant = false): void {
    const host = this.node(node);
    host.timers.delete(timer);
    this.#deliver(host, isInstant ? null : { do: 'fire', node, timer }, { event: { kind: 'timer', name: timer } });
  }

  note(text: string): void {
    this.pass({ do: 'note', text }, { kind: 'note', at: this.#now, text });
  }

  /** A step that does nothing to any server: something became of a message or a link, or somebody remarks on the run. */
  pass(choice: Choice, event: Extract<TraceEvent, { kind: 'network' | 'links' | 'note' }>): void {
    this.#begin(choice);
    this.#record(event);
  }

  handle(due: Due): void {
    if (!this.isAwaited(due)) return;
    switch (due.kind) {
      case 'parcel':
        return this.#arrive(due.parcel);
      case 'timer':
        return this.fire(due.node.id, due.name, due.isInstant);
      case 'give-up':
        return this.#deliver(
          due.node,
          { do: 'give-up', ...due.name },
          { event: { kind: 'timer', name: 'rpc timeout' }, settle: { kind: 'timeout', id: due.id } },
        );
      case 'written':
        return this.#written(due);
    }
  }

  /** Whether it still reaches anybody: its node is up, in the life that waits for it. */
  isAwaited(due: Due): boolean {
    switch (due.kind) {
      case 'parcel': {
        const { to, id, reply } = due.parcel;
        const host = this.node(to);
        // A reply belongs to the life that asked; a crash closed the connection. Nobody waits for a second copy of an RPC's, or for one that comes after its timeout.
        return host.isUp && (!reply || (host.incarnation === reply.incarnation && host.rpcs.get(id) !== false));
      }
      case 'timer':
        return due.node.timers.get(due.name) === due.setting;
      case 'give-up':
        return due.node.incarnation === due.life && due.node.rpcs.get(due.id) === true;
      case 'written':
        return due.node.incarnation === due.life;
    }
  }

  /** Crashes now, or when so many more effects have left. */
  crash(node: NodeId, afterEffects?: number): void {
    const host = this.node(node);
    if (!host.isUp) return;
    this.#begin({ do: 'crash', node, ...(afterEffects !== undefined && { afterEffects }) });
    if (afterEffects === undefined) this.#crash(host);
    else host.effectsUntilCrash = afterEffects;
  }

  /** A crash that was to come after some effects may not have come yet; it no longer will. */
  disarm(node: NodeId): void {
    const host = this.node(node);
    if (host.effectsUntilCrash === Infinity) return;
    this.#begin({ do: 'disarm', node });
    host.effectsUntilCrash = Infinity;
  }

  restart(node: NodeId): void {
    const host = this.node(node);
    if (host.isUp) return;
    this.#begin({ do: 'restart', node });
    const birth = { ...parentage(this.#options, node), life: host.incarnation, contents: host.disk.contents };
    this.#when(this.#options.open(birth), (held) => {
      host.restart(held);
      if (held.fault) return this.#fail(host, { kind: 'start' }, held.fault);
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

  /** Returns what has waited. */
  resume(node: NodeId): readonly (() => void)[] {
    const host = this.node(node);
    if (!host.isPaused) return [];
    host.isPaused = false;
    this.#record({ kind: 'resume', at: this.#now, node });
    return host.backlog.splice(0);
  }

  /** Whoever surrounds the servers adds what happened to messages and links. */
  record(event: Extract<TraceEvent, { kind: 'network' | 'links' }>): void {
    this.#record(event);
  }

  // Events on their way to the code.

  #arrive({ name, from, to, message, id, incarnation, reply }: Parcel): void {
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

  #written({ node: host, contents, isInstant }: Extract<Due, { kind: 'written' }>): void {
    if (!isInstant) this.#begin({ do: 'written', node: host.id });
    host.disk.finish(contents);
    host.isWriting = false;
    this.#record({ kind: 'written', at: this.#now, node: host.id, disk: contents });
    // What waited for this write leaves first; then the node hears of it.
    this.#departures.flush(host);
    this.#deliver(host, null, { event: { kind: 'durable' }, settle: { kind: 'written' } });
  }

  /** Hands an event to a node's code, or keeps it until the node goes on; `choice` is null where it was told already. */
  #deliver(host: NodeHost, choice: Choice | null, what: Delivery): void {
    if (!host.isUp) return;
    if (host.isPaused) {
      host.backlog.push(() => this.#deliver(host, choice, what));
      return;
    }
    const { settle } = what;
    if (settle && settle.kind !== 'written') {
      // The wait may have ended while the node was paused.
      if (!host.rpcs.get(settle.id)) return;
      host.rpcs.set(settle.id, false);
    }
    if (choice) this.#begin(choice);
    this.#step(host, what);
  }

  #step(host: NodeHost, { event, caller, settle }: Delivery): void {
    this.handled++;
    const request = caller && ++this.#requests;
    if (caller && request !== undefined) host.callers.set(request, caller);
    const input: StepInput = {
      event,
      now: Math.floor(this.#now * host.clockRate),
      disk: host.disk.contents,
      ...(request !== undefined && { request }),
      ...(settle && { settle }),
      ...(this.#options.exchangeStates && { exchange: true }),
    };
    this.#when(host.held.step(input), (output) => this.#finish(host, event, output));
  }

  #finish(host: NodeHost, event: NodeEvent, { effects, after, digest, output, fault }: StepOutput): void {
    if (fault) return this.#fail(host, event, fault, output);
    const before = host.recorded;
    host.recorded = after;
    const changed = changedFields(before, after);
    for (const effect of effects) this.#departures.take(host, effect);
    this.#record({
      kind: 'step',
      at: this.#now,
      node: host.id,
      event,
      before,
      after,
      changed,
      ...(digest !== undefined && { digest }),
      output,
    });
    this.#departures.flush(host);
  }

  #crash(host: NodeHost): void {
    const unsent = host.crash();
    this.#record({ kind: 'crash', at: this.#now, node: host.id, unsent, disk: host.disk.contents });
  }

  // The record.

  get #now(): Milliseconds {
    return this.#around.now();
  }

  /** Something happens: what it leads to is named by its id. */
  #begin(choice: Choice): void {
    this.#departures.begin(this.nextStep);
    this.schedule.push({ id: this.nextStep++, at: this.#now, choice });
  }

  #fail(host: NodeHost, event: NodeEvent, fault: Fault, output: readonly string[] = []): void {
    this.error ??= { node: host.id, event, fault, output, ...stopHere() };
  }

  #record(event: TraceEvent): void {
    try {
      if (this.#options.onEvent(event)) this.#stopped = true;
    } catch (thrown) {
      // Whoever reads the trace relies on the contract's types; node code need not have kept them.
      this.error ??= {
        node: 'node' in event ? event.node : '',
        event: undefined,
        fault: shapeFault(thrown),
        output: [],
        ...stopHere(),
      };
    }
  }
}

interface Delivery {
  readonly event: NodeEvent;
  readonly caller?: Caller;
  readonly settle?: Settlement;
}
