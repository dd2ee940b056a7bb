import { shuffled, type Random } from '../../kernel/random.ts';
import { isClient, type Milliseconds, type NodeId } from '../../node/node.ts';
import type { EmittedEffect } from '../../trace/events.ts';
import type { Envelope } from '../fleet-environment.ts';
import { isSleep } from '../hosted-node.ts';
import type { ObservedRun, Reaction } from '../reactions.ts';
import { MessageArchive } from './message-archive.ts';
import type { SearchTarget, ServerReport } from './search-target.ts';

/** A piece of a search. Run it with `yield*`. */
export type Steps<Result = void> = Generator<Reaction, Result, undefined>;

/** What the network does with an arriving message. A `delayed` one waits in `SteeredCluster.delayed`. */
export type Route = (envelope: Envelope) => 'delivered' | 'delayed' | 'lost';

/** Longer than an election timeout that can meet a lesson's deadline. */
export const SILENCE_MS_MAX = 5000;

type SteeredTarget = Pick<SearchTarget, 'reportOf' | 'isRepeatable'>;

/** A cluster in which one group of servers runs. The others are paused, and their messages are lost. */
export class SteeredCluster {
  readonly servers: readonly NodeId[];
  readonly majority: number;
  readonly delayed: Envelope[] = [];
  /** Decides on the messages within the group, and on those to clients. */
  route: Route = () => 'delivered';
  readonly #run: ObservedRun;
  readonly #target: SteeredTarget;
  readonly #archive = new MessageArchive();
  #group: readonly NodeId[];

  constructor(run: ObservedRun, target: SteeredTarget) {
    this.servers = run.servers;
    this.majority = (run.servers.length >> 1) + 1;
    this.#run = run;
    this.#target = target;
    this.#group = run.servers;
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
    const state = this.#run.state(server);
    return state ? this.#target.reportOf(state, server) : { term: 0, isLeader: false, lastApplied: 0 };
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

  /** Whether a member leads the group's highest term. */
  hasLeader(): boolean {
    const reports = this.#group.map((server) => this.reportOf(server));
    return reports.some(({ isLeader, term }) => isLeader && reports.every((other) => other.term <= term));
  }

  /** The network's filter. */
  readonly admits = (envelope: Envelope): boolean => {
    const { from, to } = envelope;
    if (isClient(from) && this.#target.isRepeatable?.(envelope.message))
      this.#archive.add({ envelope, isDelivered: true, term: 0 });
    if (isClient(from) || isClient(to)) return isClient(from) || this.route(envelope) !== 'lost';
    const fate = this.#group.includes(from) && this.#group.includes(to) ? this.route(envelope) : 'lost';
    if (fate === 'delayed') this.delayed.push(envelope);
    this.#archive.add({ envelope, isDelivered: fate === 'delivered', term: this.reportOf(from).term });
    return fate === 'delivered';
  };

  /** Gives up when the events or the time run out. */
  *waitUntil(isReached: () => boolean, eventsPerMember: number, withinMs: Milliseconds = SILENCE_MS_MAX): Steps {
    let eventsLeft = eventsPerMember * this.#group.length;
    yield { do: 'await', isReached: () => --eventsLeft < 0 || isReached(), withinMs };
  }

  *switchTo(group: readonly NodeId[]): Steps {
    const previous = this.#group;
    this.#group = group;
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

  *deliverOldMessages(server: NodeId, random: Random): Steps {
    for (const envelope of shuffled(this.#archive.draw(server, random), random)) yield { do: 'deliver', envelope };
  }
}
