// These scenarios hand many requests directly to the leader, and nobody retries them. No request changes x or y, so the
// result of each is known. That is much cheaper to check than a history with so many concurrent operations.

import { canonicalText, isEqual, isResultCode, raftRules, replicasOf, wrong } from '#harness/suite';
import { ask, connect, crash, note, timeout, wait } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import type { KvOperation, KvReply, KvRequest, NodeId } from '#tasks/task-10-linearizable-kv';
import { casOp, fromClient, readOp, writeOp } from './calls.ts';
import { asReply } from './checks.ts';
import { becomes, commits, finishes, successFor, waitFor, type ObservedRun, type Steps } from './event-checks.ts';
import { elect, LEASE_EXPIRY_MS } from './scenarios.ts';

export const TRAFFIC = [
  'reads at once',
  'reads and writes at once',
  'reads and writes 1 ms apart',
  'reads and writes of one client',
] as const;

interface LoadSize {
  readonly servers: number;
  readonly requests: number;
  readonly traffic: (typeof TRAFFIC)[number];
  readonly lag: number;
  readonly leader: 'reaches all' | 'reaches a bare majority' | 'is replaced';
}

/** The paused client node from which the requests come. */
const SENDER = 'C2';
/** How long a leader may neither reply nor apply anything. Leaves a solution several seconds to batch its work. */
const SILENCE_MS = 5000;
/** How long a scenario waits for something that may never happen. */
const PATIENCE_MS = 600;
/** How long a scenario waits for the solution's client, or for the repair of a log. */
const LONG_WAIT_MS = 120_000;
/** A leader may refuse a request while it is overloaded or renews its lease. */
const ATTEMPTS_MAX = 8;
/** Enough even for a client that asks one random server per operation. */
const OPERATIONS_PER_SERVER = 15;

/** Errors 20 and 22 are results, because they describe the key. */
const isResult = (reply: KvReply): boolean => reply.type !== 'error' || isResultCode(reply.code);

const keyOf = ({ clientId, seq }: KvRequest): string => `${clientId} ${seq}`;

const describeRequest = ({ clientId, type, key }: KvRequest): string => `${clientId}'s ${type} of ${key}`;

function describeResult(reply: KvReply): string {
  if (reply.type === 'error') return `error ${reply.code}`;
  return reply.type === 'read_ok' ? canonicalText(reply.value) : reply.type;
}

/** Sends requests whose results are known, and checks the replies. */
class Requests {
  /** The values that a read must return from now on. */
  readonly values: Record<string, string | number>;
  resultCount = 0;
  readonly #run: ObservedRun;
  readonly #waiting = new Map<string, KvRequest>();
  #readEventCount = 0;
  #wrongResult: { readonly server: NodeId; readonly request: KvRequest; readonly reply: KvReply } | undefined;

  constructor(run: ObservedRun, values: Requests['values']) {
    this.#run = run;
    this.values = values;
  }

  *send(server: NodeId, request: KvRequest): Steps {
    this.#waiting.set(keyOf(request), request);
    yield { do: 'inject', from: SENDER, to: server, message: request };
  }

  /** Waits for the replies, and checks those that come. */
  *collect(withinMs: number, isOver = (): boolean => this.#countWaiting() === 0): Steps {
    yield { do: 'await', isReached: () => isOver() || this.#wrongResult !== undefined, withinMs };
    this.#countWaiting();
    if (!this.#wrongResult) return;
    const { server, request, reply } = this.#wrongResult;
    const [got, expected] = [canonicalText(reply), canonicalText(this.#resultOf(request))];
    const reason =
      request.type === 'read'
        ? `${request.key} was last set to ${canonicalText(this.values[request.key])}, in an entry that was committed before the read arrived`
        : 'its first execution must succeed, and a retry must get the same reply';
    yield {
      do: 'fail',
      rule: {
        id: 'SERVER-LIN',
        name: "The servers' replies are linearizable",
        source: 'Raft §8; Herlihy & Wing 1990 §2',
      },
      nodes: [server],
      summary: `${server} answered ${describeRequest(request)} with ${describeResult(reply)}, although ${reason}`,
      got,
      expected,
      wrong: wrong.action('reply', reply, reply.type === 'read_ok' ? 'value' : 'type'),
    };
  }

  /** An error counts as a reply. */
  *requireReplies(leader: NodeId): Steps {
    const count = this.#waiting.size;
    const measure = (): string => `${this.#countWaiting()} ${String(this.#run.state(leader)?.['lastApplied'])}`;
    for (let before = ''; before !== measure() && this.#waiting.size > 0;) {
      before = measure();
      yield* this.collect(SILENCE_MS, () => measure() !== before);
    }
    yield* this.collect(0);
    const [request] = this.#waiting.values();
    if (!request) return;
    yield {
      do: 'fail',
      rule: raftRules.progress,
      nodes: [leader],
      summary: `${leader} leads a connected majority, but has not replied to ${describeRequest(request)}, which nobody retries`,
      got: `${count > 1 ? `replies to ${count - this.#waiting.size} of ${count} concurrent requests, and then none` : 'no reply'} for ${SILENCE_MS} ms`,
      expected: 'a reply to each request, without a retry',
      unanswered: request,
      wrong: wrong.missing('reply'),
    };
  }

  /** Retries the request after each error. */
  *requireResult(leader: NodeId, request: KvRequest): Steps {
    const before = this.resultCount;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      yield* this.send(leader, request);
      yield* this.requireReplies(leader);
      if (this.resultCount > before) return;
      yield wait(PATIENCE_MS);
    }
    yield {
      do: 'fail',
      rule: raftRules.commitLatency,
      nodes: [leader],
      summary: `${leader} leads a connected majority, but gives no result for ${describeRequest(request)}`,
      got: `an error for each of ${ATTEMPTS_MAX} attempts`,
      expected: canonicalText(this.#resultOf(request)),
      wrong: wrong.missing('reply', { type: `${request.type}_ok` }),
    };
  }

  #resultOf({ type, key }: KvRequest): KvReply {
    return type === 'read' ? { type: 'read_ok', value: this.values[key] } : { type: `${type}_ok` };
  }

  #countWaiting(): number {
    const { events } = this.#run;
    for (let event = events[this.#readEventCount]; event; event = events[++this.#readEventCount]) {
      if (event.kind !== 'leave' || event.departure.kind !== 'reply' || event.departure.to !== SENDER) continue;
      const [request, reply] = [event.departure.request as KvRequest, asReply(event.departure.reply)];
      if (!this.#waiting.delete(keyOf(request)) || !reply || !isResult(reply)) continue;
      this.resultCount++;
      const isRight = Object.entries(this.#resultOf(request)).every(([name, value]) =>
        isEqual((reply as Record<string, unknown>)[name], value),
      );
      if (!isRight) this.#wrongResult ??= { server: event.node, request, reply };
    }
    return this.#waiting.size;
  }
}

function nameOf({ servers, requests, traffic, lag, leader }: LoadSize): string {
  const subject = servers === 1 ? 'a single server' : `the leader of ${servers} servers`;
  const fate = leader === 'reaches all' ? '' : `, ${leader},`;
  return `${subject} starts with ${lag} unapplied entries${fate} and gets ${requests} ${traffic}`;
}

/** The last server leads, and the first ones may be down, so a client that skips some servers misses the leader. */
export function manyRequests(size: LoadSize): Scenario {
  const servers = replicasOf(size.servers);
  const leader = `S${size.servers}`;
  const minoritySize = (size.servers - 1) >> 1;
  const down = size.leader === 'reaches a bare majority' ? servers.slice(0, minoritySize) : [];
  const lagging = servers.slice(minoritySize, 2 * minoritySize);
  const putEntry = (key: string, value: string | number) => ({ term: 1, command: { op: 'put', key, value } });
  const log = [
    putEntry('y', 'old'),
    putEntry('lock', 0),
    ...Array.from({ length: size.lag - 2 }, (_, i) => putEntry('x', i + 3)),
  ];
  const takeLock = fromClient('L', 1, casOp('lock', 0, 1));
  return {
    name: nameOf(size),
    servers: size.servers,
    clients: 2,
    manualTimers: ['election'],
    start: Object.fromEntries(servers.map((id) => [id, { currentTerm: 1, log: lagging.includes(id) ? [] : log }])),
    network: { delayMsMin: 1, delayMsMax: 1 },
    disk: { writeMsMin: 0, writeMsMax: 0 },
    machine: { workMsMin: 1, workMsMax: 1 },
    script: [{ do: 'pause', node: SENDER }, ...down.map((id) => crash(id)), wait(LEASE_EXPIRY_MS), ...elect(leader, 2)],
    *reactions(run) {
      const requests = new Requests(run, { x: size.lag, y: 'old' });
      // A leader may refuse requests until it has committed its no-op.
      if (!run.events.some(commits(leader))) yield* waitFor(run, commits(leader), LONG_WAIT_MS);
      if (!run.events.some(commits(leader))) return;
      if (size.leader === 'is replaced') return yield* askReplacedLeader(run, requests, size);
      yield* requests.send(leader, takeLock);
      yield* sendAll(requests, leader, size);
      yield* requests.requireReplies(leader);
      yield note('L retries its cas, which must not be executed again');
      yield* requests.requireResult(leader, takeLock);
      yield* requests.requireResult(leader, fromClient('R', 1, readOp('x')));
      yield* requireClientResult(run, leader);
    },
  };
}

function* sendAll(requests: Requests, leader: NodeId, { requests: count, traffic }: LoadSize): Steps {
  const isSequential = traffic === 'reads and writes of one client';
  for (let n = 1; n <= count; n++) {
    const isWrite = traffic !== 'reads at once' && n % 3 === 0;
    const operation: KvOperation = isWrite ? writeOp('z', n) : readOp(n % 2 === 0 ? 'y' : 'x');
    yield* requests.send(leader, isSequential ? fromClient('D', n, operation) : fromClient(`D${n}`, 1, operation));
    if (isSequential) yield* requests.requireReplies(leader);
    if (traffic === 'reads and writes 1 ms apart') yield wait(1);
  }
}

/** The old leader keeps as many followers as it can without a majority. */
function* askReplacedLeader(run: ObservedRun, requests: Requests, size: LoadSize): Steps {
  const leader = `S${size.servers}`;
  const quorum = (size.servers >> 1) + 1;
  yield* requests.requireResult(leader, fromClient('R', 1, readOp('x')));
  yield connect(run.servers.slice(0, quorum), run.servers.slice(quorum));
  yield wait(LEASE_EXPIRY_MS);
  yield* waitFor(run, becomes('S1', 'leader'), PATIENCE_MS, timeout('S1', 'election'));
  yield* waitFor(run, commits('S1'), PATIENCE_MS);
  const before = requests.resultCount;
  yield* requests.send('S1', fromClient('W', 1, writeOp('x', 'new')));
  yield* requests.collect(PATIENCE_MS);
  if (requests.resultCount === before) return;
  requests.values['x'] = 'new';
  yield* sendAll(requests, leader, size);
  yield* requests.collect(LEASE_EXPIRY_MS);
}

/** Only finished operations count, so a slow client passes. */
function* requireClientResult(run: ObservedRun, leader: NodeId): Steps {
  const count = OPERATIONS_PER_SERVER * run.servers.length;
  for (let i = 0; i < count; i++) {
    yield* waitFor(run, finishes('C1'), LONG_WAIT_MS, ask('C1', writeOp('z', 0)));
    if (!run.isFree('C1') || run.events.some(successFor('C1'))) return;
  }
  yield {
    do: 'fail',
    rule: raftRules.clientRetries,
    nodes: ['C1', leader],
    summary: `C1 must find the leader ${leader} among ${run.servers.length} servers`,
    got: `${count} operations without a result`,
    expected: 'a result within a few operations',
    wrong: wrong.missing('send', { type: 'write', to: leader }),
  };
}
