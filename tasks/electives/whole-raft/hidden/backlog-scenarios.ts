// Runs in which many entries lie between two servers, or between a request and its retry.

import { ask, connect, heal, isResultCode, note, raftRules, shuffled, wait, wrong } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import type { KvOperation, KvReply, KvRequest, NodeId } from '#tasks/electives/whole-raft';
import { casOp, largeValue, readOp, writeOp } from './calls.ts';
import { requireSmallDisks } from './checks.ts';
import { CLIENT_TIMEOUT_MS, Driver, ELECTION_MS, MS_PER_REQUEST, type Steps } from './driver-scenarios.ts';
import { ANSWER_MS, fastCluster, scripted } from './scenarios.ts';
import { orderByDuty } from './stall-checks.ts';

/** A run with a longer trace has passed. That is well before it could exceed the limit on messages or events. */
const TRACE_LENGTH_MAX = 100_000;
/** The same, for a run that is still making progress. */
const PROGRESSING_TRACE_LENGTH_MAX = 30_000;

/** The most requests that arrive at once. The lesson announces "more than a hundred". */
export const BURST_MAX = 130;
/** A leader sends several messages for each request. For a larger burst than this, a fill saves their cost. */
const SMALL_BURST = 10;

/** Ends a run that is long, but has broken no rule. */
class LongRun extends Error {}

/**
 * Builds a scenario for a script with many requests. Its writes to disk take no time, so a burst delays no heartbeat.
 */
function bulkScenario(name: string, servers: number, script: (d: Driver, load: BulkLoad) => Steps): Scenario {
  const options = { servers, network: fastCluster.network, disk: { writeMsMin: 0, writeMsMax: 0 } };
  return scripted(name, options, function* (d) {
    try {
      yield* script(d, new BulkLoad(d));
    } catch (error) {
      if (!(error instanceof LongRun)) throw error;
    }
  });
}

const keyOf = ({ clientId, seq }: KvRequest): string => `${clientId} ${seq}`;

/** Hands requests directly to leaders. A run fails only if progress stops, so any batch size and window passes. */
class BulkLoad {
  readonly #driver: Driver;
  readonly #unanswered = new Map<string, KvRequest>();
  #lastReply: KvReply | undefined;
  #readEventCount = 0;
  #requestCount = 0;

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  /** A leader may search for the end of a follower's log by one entry per heartbeat, which no status shows. */
  get #silenceMs(): number {
    return ELECTION_MS + MS_PER_REQUEST * this.#requestCount;
  }

  /** Makes the group commit `count` writes to z, from `clientCount` clients that each have one request at a time. */
  *fill(
    group: readonly NodeId[],
    count: number,
    clientCount: number,
    valueOf = (n: number): number | string => n,
  ): Steps {
    const burstSize = Math.min(clientCount, BURST_MAX);
    for (let first = 0; first < count; first += burstSize) {
      const leader = yield* this.#driver.requireLeader(group);
      const requests = Array.from({ length: Math.min(burstSize, count - first) }, (_, i) => {
        const number = this.#requestCount + i + 1;
        return { ...writeOp(valueOf(number), 'z'), clientId: `W${((first + i) % clientCount) + 1}`, seq: number };
      });
      const losesMessages = requests.length > SMALL_BURST;
      if (losesMessages) yield connect();
      yield* this.#submit(leader, requests);
      if (losesMessages) yield* [wait(fastCluster.network.delayMsMax), connect(group)];
      yield* this.#requireReplies(leader);
    }
  }

  /** Gives the leader these operations at once, each from a new client that never retries. */
  *burst(leader: NodeId, operations: readonly KvOperation[]): Steps {
    const requests = operations.map((operation) => this.#driver.newRequest(operation));
    yield* this.#submit(leader, requests);
    yield* this.#requireReplies(leader);
  }

  /** Retries the request until it has a result. Returns that, and the server that sent it. */
  *requireResult(request: KvRequest): Steps<{ readonly leader: NodeId; readonly reply: KvReply }> {
    const d = this.#driver;
    const withinMs = this.#silenceMs;
    const endMs = d.run.now() + withinMs;
    for (;;) {
      const leader = yield* d.requireLeader();
      yield* this.#submit(leader, [request]);
      const reply = yield* d.waitFor(() => this.#findResult(), CLIENT_TIMEOUT_MS);
      if (reply) return { leader, reply };
      this.#endIfLongerThan(TRACE_LENGTH_MAX);
      if (d.run.now() < endMs) continue;
      yield* d.fail(
        raftRules.progress,
        [leader],
        `${request.clientId}'s ${request.type} of ${request.key} never got a result, although its client kept retrying`,
        `a result within ${withinMs} ms, because all servers are connected`,
        wrong.missing('reply', { type: `${request.type}_ok` }),
      );
    }
  }

  /** Requires that every server applies what the leader has applied, without further requests. */
  *requireCaughtUp(): Steps {
    const d = this.#driver;
    let leader = yield* d.requireLeader();
    const lagOf = (server: NodeId): number => Math.max(0, d.status(leader).lastApplied - d.status(server).lastApplied);
    const sumLags = (): number => {
      // A successor without a no-op may not know of the last commit.
      leader = d.leaderOf() ?? leader;
      return d.servers.reduce((sum, server) => sum + lagOf(server), 0);
    };
    if (yield* this.#awaitZero(sumLags)) return;
    const lagging = d.servers.find((server) => lagOf(server) > 0) as NodeId;
    yield* d.fail(
      raftRules.progress,
      orderByDuty(d, leader, lagging),
      `${lagging} has not applied entry ${d.status(leader).lastApplied}, which ${leader} has applied, and has made no progress for ${this.#silenceMs} ms`,
      'every connected server catches up, however far behind it is, and even without a new request',
    );
  }

  /** Forgets the earlier requests, whose clients have a reply or have given up. */
  *#submit(server: NodeId, requests: readonly KvRequest[]): Steps {
    this.#unanswered.clear();
    this.#readEventCount = this.#driver.run.events.length;
    this.#requestCount += requests.length;
    for (const request of requests) {
      this.#unanswered.set(keyOf(request), request);
      yield ask(server, request);
    }
  }

  /** An error counts as a reply, and a leader that loses its term owes none. */
  *#requireReplies(leader: NodeId): Steps {
    const d = this.#driver;
    const { term } = d.status(leader);
    const isLeading = (): boolean => d.status(leader).isLeader && d.status(leader).term === term;
    const count = this.#unanswered.size;
    if (yield* this.#awaitZero(() => (isLeading() ? this.#countUnanswered() : 0))) return;
    const [request] = [...this.#unanswered.values()] as [KvRequest];
    yield {
      do: 'fail',
      rule: raftRules.progress,
      nodes: [leader],
      summary: `${leader} leads a connected majority, but has not replied to ${request.clientId}'s ${request.type} of ${request.key}, which nobody retries`,
      got: `${count > 1 ? `replies to ${count - this.#unanswered.size} of ${count} concurrent requests, and then none` : 'no reply'} for ${this.#silenceMs} ms`,
      expected: 'a reply to each request, without a retry',
      unanswered: request,
      wrong: wrong.missing('reply'),
    };
  }

  #countUnanswered(): number {
    const { events } = this.#driver.run;
    for (let event = events[this.#readEventCount]; event; event = events[++this.#readEventCount]) {
      if (event.kind !== 'leave' || event.departure.kind !== 'answer') continue;
      const { request, reply } = event.departure;
      if (this.#unanswered.delete(keyOf(request as KvRequest))) this.#lastReply = reply as KvReply | undefined;
    }
    return this.#unanswered.size;
  }

  /** Returns the reply to the only open request, unless it is an error that says nothing about the key. */
  #findResult(): KvReply | undefined {
    const reply = this.#countUnanswered() === 0 ? this.#lastReply : undefined;
    return !reply || (reply.type === 'error' && !isResultCode(reply.code)) ? undefined : reply;
  }

  /** Runs for as long as `countRemaining` keeps changing. Returns whether it reached 0. */
  *#awaitZero(countRemaining: () => number): Steps<boolean> {
    const { events } = this.#driver.run;
    for (let before = countRemaining(); before > 0; before = countRemaining()) {
      this.#endIfLongerThan(PROGRESSING_TRACE_LENGTH_MAX);
      const isOver = (): boolean => countRemaining() !== before || events.length > TRACE_LENGTH_MAX;
      if (!(yield* this.#driver.waitFor(isOver, this.#silenceMs))) return false;
    }
    return true;
  }

  #endIfLongerThan(length: number): void {
    if (this.#driver.run.events.length > length) throw new LongRun();
  }
}

interface LoadSize {
  readonly servers: number;
  readonly clients: 'many' | 'one';
}

/** Every step copies a server's sessions, so the longest run has the fewest clients. */
const countManyClients = (writes: number): number => (writes > BURST_MAX ? 20 : 44);

const describeServers = (count: number): string => (count === 1 ? 'a single server' : `${count} servers`);

const describeWrites = (count: number, clients: LoadSize['clients']): string =>
  `${count.toLocaleString('en-US')} writes of ${clients === 'one' ? 'one client' : 'many clients'}`;

/** The largest possible minority misses `lag` writes. In a cluster of one or two, that is nobody. */
export function laggingMinority(
  size: LoadSize & { readonly lag: number; readonly traffic: 'none' | 'burst' },
): Scenario {
  const { servers, lag, clients, traffic } = size;
  const laggingCount = (servers - 1) >> 1;
  const writes = describeWrites(lag, clients);
  const backlog =
    laggingCount > 0
      ? `${laggingCount} of ${servers} servers ${laggingCount > 1 ? 'miss' : 'misses'} ${writes}`
      : `${describeServers(servers)}, ${writes}`;
  const name = `${backlog}; then ${traffic === 'burst' ? `${lag} requests arrive at once` : 'no request arrives'}`;
  return bulkScenario(name, servers, function* (d, load) {
    yield* d.requireCommit(d.servers, 0);
    // A larger lag would only repeat this.
    if (lag < BURST_MAX) yield* replicateUnevenly(d, load);
    const leader = yield* d.requireLeader();
    const group = d.except(...d.except(leader).slice(0, laggingCount));
    yield connect(group);
    yield* load.fill(group, lag, clients === 'one' ? 1 : countManyClients(lag));
    yield heal;
    if (traffic === 'burst') {
      const operations = Array.from({ length: lag }, (_, i) => (i % 4 === 3 ? writeOp(i, 'z') : readOp('z')));
      yield* load.burst(yield* d.requireStableLeader(d.servers, ANSWER_MS), operations);
    }
    yield* load.requireCaughtUp();
  });
}

/**
 * The leader reaches one follower at a time, so each has a log of another length. In each round, a different one gets
 * further ahead just before a majority is complete.
 */
function* replicateUnevenly(d: Driver, load: BulkLoad): Steps {
  const neededCount = d.servers.length >> 1;
  for (let round = 0; round < neededCount - 1; round++) {
    const leader = yield* d.requireCommit(d.servers, 0);
    const followers = shuffled(d.except(leader), d.run.random);
    yield note(`${leader} reaches one follower at a time`);
    for (const follower of followers
      .toSpliced(neededCount - 1, 0, followers[round] as NodeId)
      .slice(0, neededCount + 2)) {
      yield connect([leader, follower]);
      const startMs = d.run.now();
      yield* d.submit(leader);
      yield* d.waitFor(() => d.hasHeard(leader, follower, startMs + 1), 2 * ANSWER_MS);
      // Leaves time for a rejection, and for the entries that follow it.
      yield wait(2 * fastCluster.network.delayMsMax);
    }
    yield heal;
    yield* load.requireCaughtUp();
  }
}

/** A design without a limit on its batches commits the whole burst at once. No later write prompts a snapshot. */
export const largeBurst = bulkScenario(`${BURST_MAX} large writes arrive at once`, 2, function* (d, load) {
  yield* d.requireCommit(d.servers, 0);
  yield* load.fill(d.servers, BURST_MAX, BURST_MAX, largeValue);
  yield* requireSmallDisks(d, d.servers);
});

/** One request is retried at the running cluster, and another after all servers have restarted. */
export function distantRetry({ servers, writes, clients }: LoadSize & { readonly writes: number }): Scenario {
  const name = `${describeServers(servers)}; ${describeWrites(writes, clients)} come between a request and its retry`;
  return bulkScenario(name, servers, function* (d, load) {
    const [first, second] = [d.newRequest(casOp(0, 1, 'x')), d.newRequest(casOp(0, 1, 'y'))];
    for (const request of [first, second]) {
      yield* load.requireResult(d.newRequest(writeOp(0, request.key)));
      if ((yield* load.requireResult(request)).reply.type !== 'cas_ok') return;
    }
    yield* load.fill(d.servers, writes, clients === 'one' ? 1 : writes);
    yield* requireOriginalReply(load, first);
    yield* d.reboot(d.servers);
    yield* requireOriginalReply(load, second);
  });
}

/** The cas has changed its key, so a second execution would fail. */
function* requireOriginalReply(load: BulkLoad, request: KvRequest): Steps {
  yield note(`${request.clientId} retries its cas of ${request.key}`);
  const { leader, reply } = yield* load.requireResult(request);
  if (reply.type === 'cas_ok') return;
  const got = reply.type === 'error' ? `error ${reply.code}` : reply.type;
  yield {
    do: 'fail',
    rule: raftRules.sessions,
    nodes: [leader],
    summary: `${leader} answered the retry of ${request.clientId}'s cas with ${got}, although that cas had succeeded`,
    got,
    expected: 'cas_ok, the original reply, however many requests came in between',
    wrong: wrong.action('reply', reply, 'type'),
  };
}
