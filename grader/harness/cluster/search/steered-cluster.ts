import { shuffled, type Random } from '../../kernel/random.ts';
import { isClient, type Milliseconds, type NodeId } from '../../node/node.ts';
import type { EmittedEffect } from '../../trace/events.ts';
import type { Envelope, PendingEvent } from '../fleet-environment.ts';
import { isExecution, isSleep } from '../hosted-node.ts';
import type { ObservedRun, Reaction } from '../reactions.ts';
import { MessageArchive } from './message-archive.ts';
import { currentReport, type SearchTarget, type ServerReport } from './search-target.ts';

/** A piece of a search. Run it with `yield*`. */
export type Steps<Result = void> = Generator<Reaction, Result, undefined>;

/** What the network does with an arriving message. A `delayed` one waits in `SteeredCluster.delayed`. */
export type Route = (envelope: Envelope) => 'delivered' | 'delayed' | 'lost';

/** Longer than an election timeout that can meet a lesson's deadline. */
export const SILENCE_MS_MAX = 5000;

/** A cluster in which one group of servers works. The others are paused or cut off. */
export class SteeredCluster {
  readonly servers: readonly NodeId[];
  readonly majority: number;
  /** Whether the outsiders are only cut off, and not paused. */
  readonly outsidersRun: boolean;
  readonly delayed: Envelope[] = [];
  /** Decides on the messages within the group, and on those to clients. */
  route: Route = () => 'delivered';
  readonly #run: ObservedRun;
  readonly #target: SearchTarget;
  readonly #archive = new MessageArchive();
  #group: readonly NodeId[];
  #awake: readonly NodeId[];
  #isHeld: (pending: PendingEvent) => boolean = () => false;

  constructor(run: ObservedRun, target: SearchTarget, outsidersRun: boolean) {
    this.servers = target.servers ?? run.servers;
    this.majority = (this.servers.length >> 1) + 1;
    this.outsidersRun = outsidersRun;
    this.#run = run;
    this.#target = target;
    this.#group = this.servers;
    this.#awake = this.servers;
  }

  get group(): readonly NodeId[] {
    return this.#group;
  }

  get outsiders(): readonly NodeId[] {
    return this.servers.filter((server) => !this.#group.includes(server));
  }

  get nonLeaders(): readonly NodeId[] {
    return this.servers.filter((server) => !this.reportOf(server).isLeader);
  }

  get now(): Milliseconds {
    return this.#run.now();
  }

  /** Whether the latest step only woke from a sleep, and changed nothing. */
  get isPolling(): boolean {
    const step = this.#run.events.findLast((event) => event.kind === 'step');
    return step?.event.kind === 'timer' && isSleep(step.event.name) && step.changed.length === 0;
  }

  reportOf(server: NodeId): ServerReport {
    return currentReport(this.#run, this.#target.reportOf, server);
  }

  /** If the server's latest event is an effect, returns its kind. */
  latestEffectOf(server: NodeId): EmittedEffect['kind'] | undefined {
    const latest = this.#run.events.findLast((event) => 'node' in event && event.node === server);
    return latest?.kind === 'leave' ? latest.departure.kind : undefined;
  }

  /** How many messages the server has sent, apart from replies to calls. */
  sentCountOf(server: NodeId): number {
    return this.#run.events.filter(
      (event) => event.kind === 'leave' && event.node === server && event.departure.kind === 'send',
    ).length;
  }

  /** Returns the servers that claim to lead, the newest first. */
  leadersAmong(servers: readonly NodeId[]): readonly NodeId[] {
    return servers
      .filter((server) => this.reportOf(server).isLeader)
      .sort((a, b) => this.reportOf(b).term - this.reportOf(a).term);
  }

  /** The member that leads the group's highest term. */
  get leader(): NodeId | undefined {
    const [leader] = this.leadersAmong(this.#group);
    const term = leader === undefined ? -Infinity : this.reportOf(leader).term;
    return this.#group.every((server) => this.reportOf(server).term <= term) ? leader : undefined;
  }

  hasLeader(): boolean {
    return this.leader !== undefined;
  }

  get highestTerm(): number {
    return Math.max(...this.servers.map((server) => this.reportOf(server).term));
  }

  lastAppliedAmong(servers: readonly NodeId[]): number {
    return Math.max(...servers.map((server) => this.reportOf(server).lastApplied));
  }

  except(...excluded: readonly (NodeId | undefined)[]): readonly NodeId[] {
    return this.servers.filter((server) => !excluded.includes(server));
  }

  /** Returns the shortest prefix of `order` that is a quorum, or else all of it. */
  bareQuorumOf(order: readonly NodeId[]): readonly NodeId[] {
    const { isQuorum = (group) => group.length >= this.majority } = this.#target;
    return order.map((_, i) => order.slice(0, i + 1)).find((group) => isQuorum(group)) ?? order;
  }

  /** Starts to filter the messages. */
  *takeControl(): Steps {
    // The scenario's script may have crashed a server that a quorum needs.
    yield { do: 'restart', node: 'crashed' };
    yield { do: 'filter', admits: this.admits, onCut: (envelope) => this.#remember(envelope, false) };
  }

  /** Stops filtering and holding events. The outsiders stay paused or cut off. */
  *releaseControl(): Steps {
    yield { do: 'filter', admits: undefined };
    yield { do: 'withhold', selects: undefined };
  }

  /** The network's filter. */
  readonly admits = (envelope: Envelope): boolean => {
    const fate = this.#fateOf(envelope);
    if (fate === 'delayed') this.delayed.push(envelope);
    this.#remember(envelope, fate === 'delivered');
    return fate === 'delivered';
  };

  #fateOf(envelope: Envelope): ReturnType<Route> {
    const { from, to } = envelope;
    if (isClient(from) || this.#target.isLossless) return 'delivered';
    if (isClient(to)) return this.route(envelope) === 'lost' ? 'lost' : 'delivered';
    return this.#group.includes(from) && this.#group.includes(to) ? this.route(envelope) : 'lost';
  }

  #remember(envelope: Envelope, isDelivered: boolean): void {
    const { from, message } = envelope;
    if (!isClient(from)) this.#archive.add({ envelope, isDelivered, term: this.reportOf(from).term });
    else if (this.#target.isRepeatable?.(message)) this.#archive.add({ envelope, isDelivered, term: 0 });
  }

  /** Ends all faults within the group. */
  *stabilize(): Steps {
    this.route = () => 'delivered';
    this.#isHeld = () => false;
    yield* this.wake(this.#group);
    yield { do: 'stabilize' };
    // Reports explain a stall by the links that are cut.
    if (!this.outsidersRun && this.#target.endedBy !== 'retry' && !this.#target.isLossless)
      yield { do: 'connect', groups: [this.#group] };
  }

  /** Delays the timers of all other servers, so that they don't campaign. A leader's are never late, for its lease's sake. */
  *wake(servers: readonly NodeId[]): Steps {
    this.#awake = servers;
    yield { do: 'withhold', selects: this.#isWithheld };
  }

  /** Releases the events that were held so far, and holds those that `selects` from now on. */
  *hold(selects: (pending: PendingEvent) => boolean = () => false): Steps {
    this.#isHeld = selects;
    yield { do: 'withhold', selects: this.#isWithheld };
  }

  readonly #isWithheld = (pending: PendingEvent): boolean =>
    this.#isHeld(pending) ||
    (pending.kind === 'timer' && !isExecution(pending.name) && this.#isAsleep(pending.node.id));

  #isAsleep(node: NodeId): boolean {
    return (
      this.outsidersRun && !this.#awake.includes(node) && this.servers.includes(node) && !this.reportOf(node).isLeader
    );
  }

  /** Gives up when the events or the time run out. */
  *waitUntil(isReached: () => boolean, eventsPerMember: number, withinMs: Milliseconds = SILENCE_MS_MAX): Steps {
    let eventsLeft = eventsPerMember * this.#group.length;
    yield { do: 'await', isReached: () => --eventsLeft < 0 || isReached(), withinMs };
  }

  *switchTo(group: readonly NodeId[]): Steps {
    const previous = this.#group;
    this.#group = group;
    if (this.outsidersRun) {
      const isSame = group.length === previous.length && group.every((node) => previous.includes(node));
      if (!isSame) yield { do: 'connect', groups: [group] };
      return;
    }
    for (const node of previous) if (!group.includes(node)) yield { do: 'pause', node };
    for (const node of group) if (!previous.includes(node)) yield { do: 'resume', node };
  }

  *restart(servers: readonly NodeId[]): Steps {
    for (const node of servers) yield { do: 'crash', node };
    for (const node of servers) yield { do: 'restart', node };
  }

  /** Repeats what the server last heard before its term ended: its clients' requests, and then its peers' messages. */
  *repeatLastMessages(server: NodeId): Steps {
    const latest = this.#archive.latest(server, this.majority, this.reportOf(server).term);
    for (const envelope of latest.toSorted((a, b) => Number(isClient(b.from)) - Number(isClient(a.from))))
      yield { do: 'deliver', envelope };
  }

  /** Delivers the first few messages of the sender's term that the link has lost, as if it had only been slow. */
  *deliverFirstLostMessages(sender: NodeId, server: NodeId, random: Random): Steps {
    const lost = this.#archive.lostIn(this.reportOf(sender).term, sender, server);
    for (const envelope of lost.slice(0, random.between(1, Math.max(1, lost.length))))
      yield { do: 'deliver', envelope };
  }

  *deliverOldMessages(node: NodeId, random: Random): Steps {
    for (const envelope of shuffled(this.#archive.draw(node, random), random)) yield { do: 'deliver', envelope };
  }
}
