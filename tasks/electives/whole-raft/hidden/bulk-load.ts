import { ask, connect, isResultCode, raftRules, wait, wrong, type Scenario } from '#harness/suite';
import type { KvOperation, KvReply, KvRequest, NodeId } from '#tasks/electives/whole-raft';
import { CLIENT_TIMEOUT_MS, Driver, ELECTION_MS, MS_PER_REQUEST, type Steps } from './driver.ts';
import { fastCluster } from './gate.ts';
import { scripted, write } from './scenario.ts';
import { orderByDuty } from './stalls.ts';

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

/** Builds a scenario for a script with many requests. Its writes to disk take no time, so a burst delays no heartbeat. */
export function bulkScenario(name: string, servers: number, script: (d: Driver, load: BulkLoad) => Steps): Scenario {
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
export class BulkLoad {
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
  *fill(group: readonly NodeId[], count: number, clientCount: number): Steps {
    const burstSize = Math.min(clientCount, BURST_MAX);
    for (let first = 0; first < count; first += burstSize) {
      const leader = yield* this.#driver.requireLeader(group);
      const requests = Array.from({ length: Math.min(burstSize, count - first) }, (_, i) => {
        const number = this.#requestCount + i + 1;
        return { ...write(number, 'z'), clientId: `W${((first + i) % clientCount) + 1}`, seq: number };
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
