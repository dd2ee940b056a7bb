import { fastDisk } from '../disk/disk.ts';
import { cutBetween, type FaultAction } from '../fault-injection/fault-schedule.ts';
import { defined, invariant } from '../kernel/invariant.ts';
import { EventQueue } from '../kernel/queue.ts';
import { randomFor } from '../kernel/random.ts';
import { calmNetwork, Network, type NetworkOptions } from '../network/network.ts';
import { isClient, type Milliseconds, type NodeId } from '../node/node.ts';
import type { Link, TraceEvent } from '../trace/events.ts';
import { fastMachine, Fleet, openFleet, type FleetOptions } from './fleet.ts';
import { outsideMicrotasks } from './guard.ts';
import type { HostedNode } from './hosted-node.ts';
import type { PendingEvent, Envelope, FleetEnvironment } from './fleet-environment.ts';

/** Limits on a run's work, which guarantee that a run ends. Exceeding one fails the run. */
export interface RunLimits {
  readonly events: number;
  readonly queue: number;
  /** Requests and replies sent. */
  readonly messages?: number | undefined;
  /** Events handled at one instant of virtual time. */
  readonly simultaneous?: number;
}

export const defaultRunLimits: RunLimits = { events: 200_000, queue: 20_000, simultaneous: 10_000 };

export interface ClusterOptions extends FleetOptions {
  readonly network: NetworkOptions;
  readonly limits: RunLimits;
  /** Names of timers that fire only when a scenario's scripted step triggers them. */
  readonly manualTimers: readonly string[];
  /** Whether the network may duplicate client messages. Defaults to false. */
  readonly doublesClients?: boolean;
}

/** The limit that a run exceeded, which indicates a message storm or a livelock. */
export interface RunLimitExceeded {
  /** The name of the limit. */
  readonly kind: keyof RunLimits;
  readonly limit: number;
}

type Scheduled = PendingEvent | { readonly kind: 'call'; readonly run: () => void };

/** Opens all nodes and creates a cluster from them. */
export async function startCluster(options: ClusterOptions): Promise<Cluster> {
  return new Cluster(options, await openFleet(options));
}

/**
 * Simulates nodes, network and disks in virtual time, deterministically from one seed. The cluster owns the clock, the
 * event queue and the network, while its `fleet` runs the nodes.
 */
export class Cluster implements FleetEnvironment {
  readonly fleet: Fleet;
  // Set once the run exceeds a limit.
  exceeded: RunLimitExceeded | null = null;
  /** Decides whether an arriving message is delivered. */
  admits: ((envelope: Envelope) => boolean) | undefined;
  /** Sees each message that is lost on a cut link. */
  onCut: ((envelope: Envelope) => void) | undefined;
  readonly #options: ClusterOptions;
  readonly #queue = new EventQueue<Scheduled>();
  readonly #network: Network<Envelope>;
  readonly #isRemote: boolean;
  #now: Milliseconds = 0;
  #messageCount = 0;
  /** The number of events handled before virtual time last advanced to an event. */
  #handledBeforeThisInstant = 0;
  /** Manual timers that have been set and are withheld from the queue. */
  readonly #manualTimers: { readonly afterMs: Milliseconds; readonly pending: PendingEvent }[] = [];
  #areTimersAutomatic = false;
  #isWithheld: ((pending: PendingEvent) => boolean) | undefined;
  readonly #withheld: PendingEvent[] = [];

  constructor(options: ClusterOptions, hostedNodes: readonly HostedNode[]) {
    this.#options = options;
    this.#isRemote = hostedNodes.every(({ isRemote }) => isRemote);
    this.#network = new Network(options.network, randomFor(options.seed, 'network'));
    this.fleet = new Fleet(options, hostedNodes, this);
    for (const id of this.fleet.nodes.keys()) this.at(0, () => this.fleet.start(id));
  }

  get time(): Milliseconds {
    return this.#now;
  }

  get hasStopped(): boolean {
    return this.fleet.hasStopped() || this.exceeded !== null;
  }

  /** Runs until virtual time `untilMs`, or until `shouldStop` returns true after an event. */
  async run(untilMs: Milliseconds, shouldStop: () => boolean = () => false): Promise<void> {
    const advance = (): boolean => this.#runSynchronously(untilMs, shouldStop);
    while (!this.hasStopped && !shouldStop()) {
      // Handle as many events as possible synchronously, and await only when a step is asynchronous.
      if (!(this.#isRemote ? advance() : await outsideMicrotasks(advance))) return;
      await this.fleet.settle();
      this.#checkLimits();
    }
  }

  /** Returns true if it stopped to wait for an asynchronous step. */
  #runSynchronously(untilMs: Milliseconds, shouldStop: () => boolean): boolean {
    const { fleet } = this;
    while (!this.hasStopped) {
      if (fleet.isOpen()) return true;
      if (this.#queue.nextTime > untilMs) {
        this.#now = Math.max(this.#now, untilMs);
        return false;
      }
      invariant(this.#queue.nextTime >= this.#now, 'virtual time never to run backwards');
      if (this.#queue.nextTime > this.#now) this.#handledBeforeThisInstant = fleet.handled;
      this.#now = this.#queue.nextTime;
      this.#handle(defined(this.#queue.pop(), 'an event that is due'));
      if (fleet.isOpen()) return true;
      this.#checkLimits();
      if (shouldStop()) return false;
    }
    return false;
  }

  #checkLimits(): void {
    const { events, queue, messages = Infinity, simultaneous = Infinity } = this.#options.limits;
    if (this.fleet.handled > events) this.exceeded = { kind: 'events', limit: events };
    else if (this.#queue.size > queue) this.exceeded = { kind: 'queue', limit: queue };
    else if (this.#messageCount > messages) this.exceeded = { kind: 'messages', limit: messages };
    else if (this.fleet.handled - this.#handledBeforeThisInstant > simultaneous)
      this.exceeded = { kind: 'simultaneous', limit: simultaneous };
  }

  #handle(pending: Scheduled): void {
    if (pending.kind === 'call') return pending.run();
    if (pending.kind === 'envelope' && this.#network.isCut(pending.envelope.from, pending.envelope.to))
      return this.#recordNetworkEvent('cut', pending.envelope);
    if (pending.kind === 'envelope' && this.admits?.(pending.envelope) === false)
      return this.#recordNetworkEvent('held', pending.envelope);
    if (!this.#isWithheld?.(pending)) return this.fleet.handle(pending);
    this.#withheld.push(pending);
    if (pending.kind === 'envelope') this.#recordNetworkEvent('held', pending.envelope);
  }

  // The `FleetEnvironment` implementation: `post` sends a message and `plan` schedules an event.

  now(): Milliseconds {
    return this.#now;
  }

  post(envelope: Envelope): void {
    this.#messageCount++;
    const decision = this.#network.decideDelivery(envelope);
    if (decision.kind !== 'delays') return this.#recordNetworkEvent(decision.kind, envelope);
    if (decision.delaysMs.length === 0) this.#recordNetworkEvent('lost', envelope);
    // Client requests are delivered at most once, as over a connection; otherwise no rejection could be definite. A
    // request forwarded by a server can be duplicated like any message.
    const delaysMs =
      isClient(envelope.from) && this.#options.doublesClients !== true
        ? decision.delaysMs.slice(0, 1)
        : decision.delaysMs;
    if (delaysMs.length > 1) this.#recordNetworkEvent('doubled', envelope);
    for (const delayMs of delaysMs) this.#schedule(this.#now + delayMs, { kind: 'envelope', envelope });
  }

  plan(afterMs: Milliseconds, pending: PendingEvent): void {
    if (!this.#areTimersAutomatic && pending.kind === 'timer' && this.#options.manualTimers.includes(pending.name))
      this.#manualTimers.push({ afterMs, pending });
    else this.#schedule(this.#now + afterMs, pending);
  }

  /** An event that a scenario puts in the past, for example with a negative delay, happens now. */
  #schedule(atMs: Milliseconds, event: Scheduled): void {
    this.#queue.push(atMs > this.#now ? atMs : this.#now, event);
  }

  #recordNetworkEvent(what: Extract<TraceEvent, { kind: 'network' }>['what'], envelope: Envelope): void {
    const { from, to, label } = envelope;
    if (what === 'cut') this.onCut?.(envelope);
    this.fleet.record({ kind: 'network', at: this.#now, what, from, to, message: label });
  }

  // Operations used by scenarios.

  /** Schedules a callback at a virtual time. */
  at(atMs: Milliseconds, run: () => void): void {
    this.#schedule(atMs, { kind: 'call', run });
  }

  /** Makes manual timers fire automatically from now on. Those already set restart with their full duration. */
  freeTimers(): void {
    this.#areTimersAutomatic = true;
    for (const { afterMs, pending } of this.#manualTimers.splice(0)) this.#schedule(this.#now + afterMs, pending);
  }

  /** Switches to the default network, disks and state machines. Work in progress keeps its delay. */
  stabilize(): void {
    this.#network.options = calmNetwork;
    for (const { disk, machine } of this.fleet.nodes.values()) {
      disk.pace.setRange(fastDisk.writeMsMin, fastDisk.writeMsMax);
      machine.setRange(fastMachine.workMsMin, fastMachine.workMsMax);
    }
  }

  /** Withholds the messages sent on this link, or only a duplicate of each, until `release` is called. */
  hold(from: NodeId, to: NodeId, duplicates = false): void {
    this.#network.hold(from, to, duplicates);
  }

  release(order: 'oldest-first' | 'newest-first', from?: NodeId): void {
    const envelopes = this.#network.release(from);
    if (order === 'newest-first') envelopes.reverse();
    for (const envelope of envelopes) this.#schedule(this.#now, { kind: 'envelope', envelope });
  }

  /** Withholds the events that `selects` from now on, and lets the others that were withheld so far happen. */
  withhold(selects: ((pending: PendingEvent) => boolean) | undefined): void {
    this.#isWithheld = selects;
    for (const pending of this.#withheld.splice(0)) {
      if (selects?.(pending)) this.#withheld.push(pending);
      else this.#schedule(this.#now, pending);
    }
  }

  /** Cuts exactly these links and restores all others. */
  cut(links: readonly Link[]): void {
    this.#network.cutOnly(links);
    const up = cutBetween([], this.fleet.servers).filter(([from, to]) => !this.#network.isCut(from, to));
    this.fleet.record({ kind: 'links', at: this.#now, cut: links, up });
  }

  /** Injects a fault into one node. Symbolic targets such as `leader` must already be resolved. */
  strike(action: Exclude<FaultAction, { do: 'isolate' | 'heal' | 'cut' }>): void {
    const host = this.fleet.node(action.node);
    switch (action.do) {
      case 'crash':
        return this.fleet.crash(action.node, action.afterEffects);
      case 'restart':
        // Cancel any crash that is scheduled but has not happened yet.
        this.fleet.disarm(action.node);
        // Queue the restart as a separate event, so that `start` is the first event the server handles.
        return this.at(this.#now, () => this.fleet.restart(action.node));
      case 'pause':
        return this.fleet.pause(action.node);
      case 'resume':
        for (const waiting of this.fleet.resume(action.node)) this.at(this.#now, waiting);
        return;
      case 'timeout':
        return host.timers.has(action.timer) && !host.isPaused ? this.fleet.fire(action.node, action.timer) : undefined;
      case 'slow-disk':
        return host.disk.pace.slowDown(action.byMs);
      case 'slow-machine':
        // `machine` is the latency model of the node's state machine.
        return host.machine.slowDown(action.byMs);
    }
  }
}
