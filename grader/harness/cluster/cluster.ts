import type { FaultAction } from '../faults/faults.ts';
import { EventQueue } from '../kernel/queue.ts';
import { randomFor } from '../kernel/random.ts';
import { Network, type NetworkOptions } from '../network/network.ts';
import { isClient, type Milliseconds, type NodeId } from '../node/node.ts';
import type { Link, TraceEvent } from '../trace/events.ts';
import { Fleet, openFleet, type FleetOptions } from './fleet.ts';
import { outsideMicrotasks } from './guard.ts';
import type { HeldNode } from './held-node.ts';
import type { Due, Parcel, Surroundings } from './surroundings.ts';

/** Every run ends: these bound it, and reaching one is a verdict of its own. */
export interface Ceilings {
  readonly events: number;
  readonly queue: number;
}

export const defaultCeilings: Ceilings = { events: 200_000, queue: 20_000 };

export interface ClusterOptions extends FleetOptions {
  readonly network: NetworkOptions;
  readonly ceilings: Ceilings;
  /** Timers that fire only when told to. */
  readonly manualTimers: readonly string[];
  /** Whether what clients send may be doubled; not unless given. */
  readonly doublesClients?: boolean;
}

/** A run's own storm or livelock. */
export interface CeilingReached {
  readonly ceiling: keyof Ceilings;
  readonly limit: number;
}

type Scheduled = Due | { readonly kind: 'call'; readonly run: () => void };

/** Brings up a cluster, wherever the nodes' code is. */
export async function startCluster(options: ClusterOptions): Promise<Cluster> {
  return new Cluster(options, await openFleet(options));
}

/** Servers, network, disks and clock, run in virtual time from one seed. */
export class Cluster implements Surroundings {
  /** The servers, and what may happen to them. */
  readonly fleet: Fleet;
  ceiling: CeilingReached | null = null;
  readonly #options: ClusterOptions;
  readonly #queue = new EventQueue<Scheduled>();
  readonly #network: Network<Parcel>;
  #now: Milliseconds = 0;
  /** Timers that wait to be told to fire. */
  readonly #manual: { readonly afterMs: Milliseconds; readonly due: Due }[] = [];
  #areTimersFree = false;

  constructor(options: ClusterOptions, held: readonly HeldNode[]) {
    this.#options = options;
    this.#network = new Network(options.network, randomFor(options.seed, 'network'));
    this.fleet = new Fleet(options, held, this);
    for (const id of this.fleet.nodes.keys()) this.at(0, () => this.fleet.start(id));
  }

  get time(): Milliseconds {
    return this.#now;
  }

  get hasStopped(): boolean {
    return this.fleet.hasStopped() || this.ceiling !== null;
  }

  /** Runs until virtual time `untilMs`, or until `isEnough` says so after an event. */
  async run(untilMs: Milliseconds, isEnough: () => boolean = () => false): Promise<void> {
    while (!this.hasStopped && !isEnough()) {
      // Events that have come due and need no promise to run are handled without leaving this loop.
      if (!(await outsideMicrotasks(() => this.#runSynchronously(untilMs, isEnough)))) return;
      await this.fleet.settle();
    }
  }

  /** Returns true when it stopped because the code's answer must come first. */
  #runSynchronously(untilMs: Milliseconds, isEnough: () => boolean): boolean {
    const { fleet } = this;
    while (!this.hasStopped) {
      if (fleet.isOpen()) return true;
      if (this.#queue.nextTime > untilMs) {
        this.#now = Math.max(this.#now, untilMs);
        return false;
      }
      this.#now = this.#queue.nextTime;
      this.#handle(this.#queue.pop() as Scheduled);
      this.#checkCeilings();
      if (!fleet.isOpen() && isEnough()) return false;
    }
    return false;
  }

  #checkCeilings(): void {
    const { events, queue } = this.#options.ceilings;
    if (this.fleet.handled > events) this.ceiling = { ceiling: 'events', limit: events };
    else if (this.#queue.size > queue) this.ceiling = { ceiling: 'queue', limit: queue };
  }

  #handle(due: Scheduled): void {
    if (due.kind === 'call') return due.run();
    if (due.kind === 'parcel' && this.#network.isCut(due.parcel.from, due.parcel.to))
      return this.#tell('cut', due.parcel);
    this.fleet.handle(due);
  }

  // What is around the servers.

  now(): Milliseconds {
    return this.#now;
  }

  post(parcel: Parcel): void {
    const fate = this.#network.fateOf(parcel);
    if (fate.kind !== 'delays') return this.#tell(fate.kind, parcel);
    if (fate.delaysMs.length === 0) this.#tell('lost', parcel);
    // A client's request goes over a connection, which brings it once or not at all: else no refusal could be definite. What a server hands on
    // is a message like others.
    const delaysMs =
      isClient(parcel.from) && this.#options.doublesClients !== true ? fate.delaysMs.slice(0, 1) : fate.delaysMs;
    if (delaysMs.length > 1) this.#tell('doubled', parcel);
    for (const delayMs of delaysMs) this.#queue.push(this.#now + delayMs, { kind: 'parcel', parcel });
  }

  plan(afterMs: Milliseconds, due: Due): void {
    if (!this.#areTimersFree && due.kind === 'timer' && this.#options.manualTimers.includes(due.name))
      this.#manual.push({ afterMs, due });
    else this.#queue.push(this.#now + afterMs, due);
  }

  #tell(what: Extract<TraceEvent, { kind: 'network' }>['what'], { from, to, label }: Parcel): void {
    this.fleet.record({ kind: 'network', at: this.#now, what, from, to, message: label });
  }

  // What a scenario does to the cluster.

  /** Does something at a later moment of virtual time. */
  at(atMs: Milliseconds, run: () => void): void {
    this.#queue.push(atMs, { kind: 'call', run });
  }

  /** From now on all timers fire by themselves; those that are set begin anew. */
  freeTimers(): void {
    this.#areTimersFree = true;
    for (const { afterMs, due } of this.#manual.splice(0)) this.#queue.push(this.#now + afterMs, due);
  }

  hold(from: NodeId, to: NodeId): void {
    this.#network.hold(from, to);
  }

  release(order: 'oldest-first' | 'newest-first'): void {
    const parcels = this.#network.release();
    if (order === 'newest-first') parcels.reverse();
    for (const parcel of parcels) this.#queue.push(this.#now, { kind: 'parcel', parcel });
  }

  cut(links: readonly Link[]): void {
    this.#network.cutOnly(links);
    const all = this.fleet.servers.flatMap((from) =>
      this.fleet.servers.filter((to) => to !== from).map((to) => [from, to] as const),
    );
    const up = all.filter(([from, to]) => !this.#network.isCut(from, to));
    this.fleet.record({ kind: 'links', at: this.#now, cut: links, up });
  }

  /** Applies a fault to servers by name; targets such as `leader` have been resolved. */
  strike(action: Exclude<FaultAction, { do: 'isolate' | 'heal' | 'cut' }>): void {
    const host = this.fleet.node(action.node);
    switch (action.do) {
      case 'crash':
        return this.fleet.crash(action.node, action.afterEffects);
      case 'restart':
        this.fleet.disarm(action.node);
        // As an event of its own: the first thing that a server hears is that it has started.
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
        return host.machine.slowDown(action.byMs);
    }
  }
}
