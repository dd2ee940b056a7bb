import { isEqual } from '../../kernel/plain.ts';
import type { Random } from '../../kernel/random.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { Rule } from '../../trace/checker.ts';
import type { EmittedEffect } from '../../trace/events.ts';
import { wrong } from '../../trace/wrong-fact.ts';
import type { ObservedRun, Reaction } from '../reactions.ts';
import type { SearchTarget, ServerReport } from './search-target.ts';
import { SteeredCluster, type Steps } from './steered-cluster.ts';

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
  /** With `retries`: builds a read of what a direct request wrote, and names the checker of its result. */
  readonly directRead?: { readonly request: (count: number) => unknown; readonly checker: string };
  /** Set if servers take requests only as messages. They then come from this client node, which gets no replies to them. */
  readonly directSender?: NodeId;
  /** Set if direct requests have ids. The run then ends by retrying each of them until it has a result. */
  readonly retries?: { readonly isResult: (reply: unknown) => boolean; readonly rule: Rule };
}

export interface RoundTarget extends Pick<SearchTarget, 'reportOf'> {
  readonly rounds: Rounds;
  /** Whether a server's `election` timer may fire early. */
  readonly firesElections: boolean;
  /** Whether a server may crash, and restart from its disk. */
  readonly reboots: boolean;
  readonly clients: readonly NodeId[];
  /** Builds a request from its 1-based number. */
  readonly command: ((count: number) => unknown) | undefined;
}

const EVENTS_PER_SERVER_MAX = 150;
/** Enough for a typical message and its reply. */
export const ROUND_TRIP_MS = 25;
/** Enough for a typical leader's next heartbeat and its reply. */
export const HEARTBEAT_MS = 70;
/** How long to wait for a decision, which the held events may prevent. */
const DECISION_MS_MAX = 600;
/** A client's patience, and how often it retries, in a healthy cluster. */
const RETRIES = { forMs: 30_000, everyMs: 500 } as const;

/** Ends rounds and submits requests, in any protocol. Each wait may run out, and only `finish` can fail a run. */
export class RoundDriver {
  readonly #run: ObservedRun;
  readonly #target: RoundTarget;
  readonly #cluster: SteeredCluster;
  readonly random: Random;
  readonly #hasLeaders: boolean;
  readonly #directRequests: unknown[] = [];
  /** The numbers of the direct requests that have been read back. */
  readonly #readBack = new Set<number>();
  #commandCount = 0;
  #absent: readonly NodeId[] = [];

  constructor(run: ObservedRun, target: RoundTarget) {
    this.#run = run;
    this.#target = target;
    this.#cluster = new SteeredCluster(run, target);
    this.random = run.random;
    this.#hasLeaders = target.rounds.endedBy === 'partition' || target.rounds.endedBy === 'pause';
  }

  /** Runs until a later round has begun and, if the protocol has leaders, has one. */
  *endRound(candidate?: NodeId): Steps {
    const { rounds, firesElections, clients } = this.#target;
    const [leader, round] = [this.leader(), this.#round()];
    const others = this.except(leader);
    yield* this.leaveOut(leader === undefined ? [] : [leader]);
    if (rounds.endedBy === 'retry') for (const node of clients) yield { do: 'timeout', node, timer: 'retry' };
    // Backups suspect their primary only while a request waits.
    if (rounds.endedBy === 'pause' || rounds.endedBy === 'retry') yield* this.submit(1);
    const node = candidate ?? this.random.pick(others.length > 0 ? others : this.#run.servers);
    if (firesElections) yield { do: 'timeout', node, timer: 'election' };
    yield* this.#cluster.waitUntil(() => this.#round() > round, EVENTS_PER_SERVER_MAX);
    // The old leader then learns of the round from the election, and not from its successor's entries.
    if (candidate === undefined && this.random.chance(0.4)) yield* this.leaveOut([]);
    yield* this.awaitLeader(round + 1);
  }

  /** Ends rounds until the former leader leads again. A protocol without leaders ends one. */
  *bringBack(former: NodeId | undefined): Steps {
    for (let left = this.#run.servers.length; left > 0; left--) {
      yield* this.endRound(former);
      if (this.leader() === former) return;
      yield* this.leaveOut([]);
      yield { do: 'wait', ms: HEARTBEAT_MS };
    }
  }

  /** Brings all servers back, and completes the direct requests. */
  *finish(): Steps {
    yield* this.leaveOut([]);
    const { retries } = this.#target.rounds;
    if (retries) yield* this.#requireResults(retries);
  }

  /** Sends the leader each direct request that has no result yet, if requests may be retried. */
  *retry(): Steps {
    const leader = this.leader();
    if (leader === undefined || !this.#target.rounds.retries) return;
    for (const request of this.#openRequests()) yield this.#askDirectly(leader, request);
  }

  /** Asks a server for the value of each direct request that has got its result since the last call. */
  *readBack(server: NodeId | undefined = this.leader()): Steps {
    const [open, read] = [this.#openRequests(), this.#target.rounds.directRead];
    if (server === undefined || !read) return;
    for (const [i, request] of this.#directRequests.entries()) {
      if (open.includes(request) || this.#readBack.has(i + 1)) continue;
      this.#readBack.add(i + 1);
      yield this.#askDirectly(server, read.request(i + 1));
    }
  }

  #openRequests(): readonly unknown[] {
    const results = this.#replies().filter(({ reply }) => this.#target.rounds.retries?.isResult(reply));
    return this.#directRequests.filter((request) => !results.some((one) => isEqual(one.request, request)));
  }

  /** In a healthy cluster, a request that is retried gets a result, also from a leader that has lost it before. */
  *#requireResults({ rule }: NonNullable<Rounds['retries']>): Steps {
    yield { do: 'stabilize' };
    const deadline = this.#run.now() + RETRIES.forMs;
    for (let open = this.#openRequests(); open.length > 0; open = this.#openRequests()) {
      const node = yield* this.awaitLeader(0);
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
      yield* this.retry();
      yield { do: 'wait', ms: HEARTBEAT_MS };
      if (this.#openRequests().length > 0) yield { do: 'wait', ms: RETRIES.everyMs };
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
  *decide(count: number): Steps {
    const before = this.#lastApplied();
    if ((yield* this.submit(count)) || !this.#hasLeaders)
      yield* this.#cluster.waitUntil(() => this.#lastApplied() > before, EVENTS_PER_SERVER_MAX, DECISION_MS_MAX);
  }

  /** Runs until a server has applied all that any server has. */
  *catchUp(server: NodeId): Steps {
    const hasCaughtUp = (): boolean => this.#cluster.reportOf(server).lastApplied === this.#lastApplied();
    yield* this.#cluster.waitUntil(hasCaughtUp, EVENTS_PER_SERVER_MAX, DECISION_MS_MAX);
  }

  /** Returns false if nobody could take a request. */
  *submit(count: number): Steps<boolean> {
    const { command, clients, rounds } = this.#target;
    const direct = rounds.directRequest ?? (clients.length === 0 ? command : undefined);
    let hasSubmitted = false;
    for (let left = count; left > 0; left--) {
      const [client, leader] = [clients.find((one) => this.#run.isFree(one)), this.leader()];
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
  *leaveOut(servers: readonly NodeId[]): Steps {
    const returning = this.#absent.filter((server) => !servers.includes(server));
    this.#absent = servers;
    if (this.#target.rounds.endedBy === 'partition') yield { do: 'connect', groups: [this.except(...servers)] };
    if (this.#target.rounds.endedBy !== 'pause') return;
    for (const node of servers) yield { do: 'pause', node };
    for (const node of returning) yield { do: 'resume', node };
  }

  *awaitLeader(roundMin: number): Steps<NodeId | undefined> {
    const find = (): NodeId | undefined => {
      const leader = this.leader();
      return leader !== undefined && this.#cluster.reportOf(leader).term >= roundMin ? leader : undefined;
    };
    if (this.#hasLeaders) yield* this.#cluster.waitUntil(() => find() !== undefined, EVENTS_PER_SERVER_MAX);
    return find();
  }

  /** Returns the server that leads the highest round. */
  leader(): NodeId | undefined {
    return this.#cluster.leadersAmong(this.#run.servers)[0];
  }

  /** Returns as many of the other servers as a majority can do without. */
  minorityBeside(...needed: readonly (NodeId | undefined)[]): readonly NodeId[] {
    return this.except(...needed).slice(0, (this.#run.servers.length - 1) >> 1);
  }

  #lastApplied(): number {
    return Math.max(...this.#reports().map(({ lastApplied }) => lastApplied));
  }

  #round(): number {
    return Math.max(...this.#reports().map(({ term }) => term));
  }

  #reports(): readonly ServerReport[] {
    return this.#run.servers.map((server) => this.#cluster.reportOf(server));
  }

  except(...excluded: readonly (NodeId | undefined)[]): readonly NodeId[] {
    return this.#run.servers.filter((server) => !excluded.includes(server));
  }
}
