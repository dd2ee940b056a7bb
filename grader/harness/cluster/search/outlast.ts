import { isEqual } from '../../kernel/plain.ts';
import { shuffled, type Random } from '../../kernel/random.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { Rule } from '../../trace/checker.ts';
import type { EmittedEffect } from '../../trace/events.ts';
import { wrong } from '../../trace/wrong-fact.ts';
import type { PendingEvent } from '../fleet-environment.ts';
import { isExecution } from '../hosted-node.ts';
import type { ObservedRun, Reaction } from '../reactions.ts';
import type { SearchTarget, ServerReport } from './search-target.ts';
import { SteeredCluster, type Steps } from './steered-cluster.ts';

/*
 * Random faults rarely let a write, a call or a message outlast an election, or bring the same leader back. Code that
 * keeps something across a round (a term, ballot, view or height) then never meets the new round with it.
 *
 * A run holds one kind of event at one server, ends one or two rounds, and releases the events at a moment when they
 * can do harm. Each wait may run out: only the checkers, the retries at the end and the final phase judge.
 * Released seeds depend on the order of the draws.
 */

/** What is held at a server. `incoming` and `outgoing` are its messages and replies. */
export type Held = 'write' | 'execution' | 'timer' | 'incoming' | 'outgoing';

/** How a protocol's rounds end. */
export interface Rounds {
  readonly name: 'term' | 'ballot' | 'view' | 'height';
  /** The leader is cut off or, if messages must not be lost, paused. Without a leader, clients retry or servers decide. */
  readonly endedBy: 'partition' | 'pause' | 'retry' | 'decision';
  /** Leave out `timer` if a correct design may rely on a lease. */
  readonly holds: readonly Held[];
  /** Builds requests that go straight to the leader, beside those of the scenario's client nodes. */
  readonly directRequest?: (count: number) => unknown;
  /** Set if servers take requests only as messages. They then come from this client node, which gets no replies to them. */
  readonly directSender?: NodeId;
  /** Set if direct requests have ids. The run then ends by retrying each of them until it has a result. */
  readonly retries?: { readonly isResult: (reply: unknown) => boolean; readonly rule: Rule };
}

export interface OutlastTarget extends Pick<SearchTarget, 'reportOf'> {
  readonly rounds: Rounds;
  readonly held: Held;
  /** Whether a server's `election` timer may fire early. */
  readonly firesElections: boolean;
  readonly clients: readonly NodeId[];
  /** Builds a request from its 1-based number. */
  readonly command: ((count: number) => unknown) | undefined;
}

const EVENTS_PER_SERVER_MAX = 150;
/** Enough for a typical message and its reply. */
const ROUND_TRIP_MS = 25;
/** Enough for a typical leader's next heartbeat and its reply. */
const HEARTBEAT_MS = 70;
/** How long to wait for a decision, which the held events may prevent. */
const DECISION_MS_MAX = 600;
/** A client's patience, and how often it retries, in a healthy cluster. */
const RETRIES = { forMs: 30_000, everyMs: 500 } as const;

export function outlastRounds(run: ObservedRun, target: OutlastTarget): Steps {
  return new OutlastRun(run, target).steps();
}

class OutlastRun {
  readonly #run: ObservedRun;
  readonly #target: OutlastTarget;
  readonly #cluster: SteeredCluster;
  readonly #random: Random;
  readonly #hasLeaders: boolean;
  readonly #directRequests: unknown[] = [];
  #commandCount = 0;
  #absent: readonly NodeId[] = [];

  constructor(run: ObservedRun, target: OutlastTarget) {
    this.#run = run;
    this.#target = target;
    this.#cluster = new SteeredCluster(run, target);
    this.#random = run.random;
    this.#hasLeaders = target.rounds.endedBy === 'partition' || target.rounds.endedBy === 'pause';
  }

  *steps(): Steps {
    const { servers, seed } = this.#run;
    const { held } = this.#target;
    const random = this.#random;
    const first = yield* this.#awaitLeader(0);
    yield* this.#decide(1);
    const delayedServer = first !== undefined && random.chance(0.7) ? first : random.pick(servers);
    let isFirstRound = true;
    // A disk and a state machine work in order, so whatever follows the held event waits too.
    const holdsLaterEvents = held === 'write' || held === 'execution';
    yield {
      do: 'withhold',
      selects: (pending) => (holdsLaterEvents || isFirstRound) && isHeld(pending, held, delayedServer),
    };
    yield* this.#leaveWorkUnfinished(first);
    yield* this.#endRound();
    isFirstRound = false;
    // Consecutive seeds take turns, so that two runs have both.
    const hasSecondChange = seed % 2 === 1;
    // A server sends nothing while it waits for a write, so it couldn't lead again.
    const releasesEarly = !hasSecondChange || (held === 'write' && delayedServer === first);
    yield* this.#replaceWork(first, releasesEarly);
    if (hasSecondChange) {
      yield* this.#bringBack(first);
      yield* releasesEarly ? this.#decide(2) : this.#releaseDuringWork();
    }
    yield* this.#leaveOut([]);
    const { retries } = this.#target.rounds;
    if (retries) yield* this.#requireResults(retries);
  }

  /** Gives the leader requests that reach all of its peers, one, or none. */
  *#leaveWorkUnfinished(leader: NodeId | undefined): Steps {
    const random = this.#random;
    if (leader !== undefined && this.#target.rounds.endedBy === 'partition') {
      const peers = shuffled(this.#except(leader), random);
      const reached = peers.slice(0, random.pick([0, 0, 1, peers.length]));
      yield { do: 'connect', groups: [[leader, ...reached], peers] };
    }
    yield* this.#submit(random.between(1, 4));
    yield { do: 'wait', ms: random.pick([ROUND_TRIP_MS, HEARTBEAT_MS]) };
  }

  /** Runs until a later round has begun and, if the protocol has leaders, has one. */
  *#endRound(candidate?: NodeId): Steps {
    const { rounds, firesElections, clients } = this.#target;
    const [leader, round] = [this.#leader(), this.#round()];
    const others = this.#except(leader);
    yield* this.#leaveOut(leader === undefined ? [] : [leader]);
    if (rounds.endedBy === 'retry') for (const node of clients) yield { do: 'timeout', node, timer: 'retry' };
    // Backups suspect their primary only while a request waits.
    if (rounds.endedBy === 'pause' || rounds.endedBy === 'retry') yield* this.#submit(1);
    const node = candidate ?? this.#random.pick(others.length > 0 ? others : this.#run.servers);
    if (firesElections) yield { do: 'timeout', node, timer: 'election' };
    yield* this.#cluster.waitUntil(() => this.#round() > round, EVENTS_PER_SERVER_MAX);
    // The old leader then learns of the round from the election, and not from its successor's entries.
    if (candidate === undefined && this.#random.chance(0.4)) yield* this.#leaveOut([]);
    yield* this.#awaitLeader(round + 1);
  }

  /** The new leader decides other values, and needs the old leader for that. The remaining servers fall behind. */
  *#replaceWork(former: NodeId | undefined, releases: boolean): Steps {
    const random = this.#random;
    const leader = this.#leader();
    const isWriteHeld = this.#target.held === 'write';
    if (random.chance(0.5)) yield* this.#decide(random.between(1, 2));
    const spare = leader === undefined || leader === former ? [] : this.#except(leader, former);
    yield* this.#leaveOut(spare.slice(0, (this.#run.servers.length - 1) >> 1));
    if (releases) yield* this.#releaseDuringWork();
    // Without the write, there may be no majority.
    else if (!isWriteHeld) yield* this.#decide(random.between(1, 2));
  }

  /** Ends rounds until the former leader leads again. A protocol without leaders ends one. */
  *#bringBack(former: NodeId | undefined): Steps {
    for (let left = this.#run.servers.length; left > 0; left--) {
      yield* this.#endRound(former);
      if (this.#leader() === former) return;
      yield* this.#leaveOut([]);
      yield { do: 'wait', ms: HEARTBEAT_MS };
    }
  }

  /** Releases the held events while new requests are under way, or right after they are decided. */
  *#releaseDuringWork(): Steps {
    const random = this.#random;
    const count = random.between(1, 3);
    if (this.#target.held !== 'write' && random.chance(0.4)) yield* this.#decide(count);
    else {
      yield* this.#submit(count);
      yield { do: 'wait', ms: random.pick([0, ROUND_TRIP_MS, HEARTBEAT_MS]) };
    }
    yield { do: 'withhold', selects: undefined };
    yield* this.#decide(1);
  }

  /** In a healthy cluster, a request that is retried gets a result, also from a leader that has lost it before. */
  *#requireResults({ isResult, rule }: NonNullable<Rounds['retries']>): Steps {
    const findOpen = (): readonly unknown[] => {
      const results = this.#replies().filter(({ reply }) => isResult(reply));
      return this.#directRequests.filter((request) => !results.some((one) => isEqual(one.request, request)));
    };
    yield { do: 'stabilize' };
    const deadline = this.#run.now() + RETRIES.forMs;
    for (let open = findOpen(); open.length > 0; open = findOpen()) {
      const node = yield* this.#awaitLeader(0);
      if (this.#run.now() >= deadline) {
        const [request] = open;
        return yield {
          do: 'fail',
          rule,
          summary: `the request ${JSON.stringify(request)} never got a result, although its client kept retrying`,
          expected: `a result within ${RETRIES.forMs} ms in a healthy cluster, also from a leader that has lost the request before`,
          nodes: node === undefined ? [] : [node],
          unanswered: request,
          wrong: wrong.missing('reply'),
        };
      }
      if (node !== undefined) for (const request of open) yield this.#askDirectly(node, request);
      yield { do: 'wait', ms: HEARTBEAT_MS };
      if (findOpen().length > 0) yield { do: 'wait', ms: RETRIES.everyMs };
    }
  }

  /** Returns the replies that may belong to direct requests. */
  #replies(): readonly Extract<EmittedEffect, { kind: 'answer' | 'reply' }>[] {
    const kind = this.#target.rounds.directSender === undefined ? 'answer' : 'reply';
    return this.#run.events.flatMap((event) =>
      event.kind === 'leave' && event.departure.kind === kind ? event.departure : [],
    );
  }

  /** Submits requests, and runs until one more is applied. */
  *#decide(count: number): Steps {
    const applied = (): number => Math.max(...this.#reports().map(({ lastApplied }) => lastApplied));
    const before = applied();
    if ((yield* this.#submit(count)) || !this.#hasLeaders)
      yield* this.#cluster.waitUntil(() => applied() > before, EVENTS_PER_SERVER_MAX, DECISION_MS_MAX);
  }

  /** Returns false if nobody could take a request. */
  *#submit(count: number): Steps<boolean> {
    const { command, clients, rounds } = this.#target;
    const direct = rounds.directRequest ?? (clients.length === 0 ? command : undefined);
    let hasSubmitted = false;
    for (let left = count; left > 0; left--) {
      const [client, leader] = [clients.find((one) => this.#run.isFree(one)), this.#leader()];
      if (command && client !== undefined) {
        hasSubmitted = true;
        yield { do: 'ask', node: client, message: command(++this.#commandCount) };
      }
      if (direct && leader !== undefined) {
        hasSubmitted = true;
        this.#directRequests.push(direct(this.#directRequests.length + 1));
        yield this.#askDirectly(leader, this.#directRequests.at(-1));
      }
    }
    return hasSubmitted;
  }

  #askDirectly(server: NodeId, request: unknown): Reaction {
    const from = this.#target.rounds.directSender;
    return from === undefined
      ? { do: 'ask', node: server, message: request }
      : { do: 'inject', from, to: server, message: request as Message };
  }

  /** Cuts off or pauses exactly these servers. */
  *#leaveOut(servers: readonly NodeId[]): Steps {
    const returning = this.#absent.filter((server) => !servers.includes(server));
    this.#absent = servers;
    if (this.#target.rounds.endedBy === 'partition') yield { do: 'connect', groups: [this.#except(...servers)] };
    if (this.#target.rounds.endedBy !== 'pause') return;
    for (const node of servers) yield { do: 'pause', node };
    for (const node of returning) yield { do: 'resume', node };
  }

  *#awaitLeader(roundMin: number): Steps<NodeId | undefined> {
    const find = (): NodeId | undefined => {
      const leader = this.#leader();
      return leader !== undefined && this.#cluster.reportOf(leader).term >= roundMin ? leader : undefined;
    };
    if (this.#hasLeaders) yield* this.#cluster.waitUntil(() => find() !== undefined, EVENTS_PER_SERVER_MAX);
    return find();
  }

  /** Returns the server that leads the highest round. */
  #leader(): NodeId | undefined {
    return this.#cluster.leadersAmong(this.#run.servers)[0];
  }

  #round(): number {
    return Math.max(...this.#reports().map(({ term }) => term));
  }

  #reports(): readonly ServerReport[] {
    return this.#run.servers.map((server) => this.#cluster.reportOf(server));
  }

  #except(...excluded: readonly (NodeId | undefined)[]): readonly NodeId[] {
    return this.#run.servers.filter((server) => !excluded.includes(server));
  }
}

function isHeld(pending: PendingEvent, held: Held, server: NodeId): boolean {
  if (pending.kind === 'envelope') {
    const { from, to } = pending.envelope;
    return held === 'incoming' ? to === server : held === 'outgoing' && from === server;
  }
  if (pending.node.id !== server) return false;
  if (pending.kind === 'written') return held === 'write';
  return held === (pending.kind === 'timer' && isExecution(pending.name) ? 'execution' : 'timer');
}
