import { canonicalText, raftRules, wait, type Scenario } from '#harness/suite';
import type { KvOperation, KvOutcome, NodeId, Status } from '#tasks/electives/whole-raft';

type Reactions = NonNullable<Scenario['reactions']>;
type ObservedRun = Parameters<Reactions>[0];
type Reaction = ReturnType<Reactions> extends Iterable<infer Item> ? Item : never;
export type TraceEvent = ObservedRun['events'][number];

/** A piece of a script. Run it with `yield*`. */
export type Steps<Result = void> = Generator<Reaction, Result, undefined>;

/** The lesson's deadlines, for a connected majority on a reliable network. */
export const ELECTION_MS = 10_000;
export const PROGRESS_MS = 30_000;
/** A leader may repair a log by one entry per heartbeat, first backwards and then forwards. */
const MS_PER_REQUEST = 200;

const electionRule = { ...raftRules.progress, source: 'Raft §5.2' };

/** Turns a script that uses a `Driver` into a scenario's `reactions`. */
export const driven =
  (script: (driver: Driver) => Steps): Reactions =>
  (run) =>
    script(new Driver(run));

/**
 * Steers a cluster of unknown design. It observes only the servers' statuses, the sizes of their disks, that they send
 * or write something, and the clients' outcomes. A `require…` method fails the run at its deadline, and
 * a `waitFor…` method just returns.
 */
export class Driver {
  readonly run: ObservedRun;
  readonly servers: readonly NodeId[];
  #submittedCount = 0;
  #begunCount = 0;
  #valueCount = 0;

  constructor(run: ObservedRun) {
    this.run = run;
    this.servers = run.servers;
  }

  // Observations.

  /** A server that is down reports nothing. */
  status(server: NodeId): Status {
    return (this.run.state(server)?.['$status'] as Status | undefined) ?? { term: 0, isLeader: false, lastApplied: 0 };
  }

  except(...excluded: readonly NodeId[]): NodeId[] {
    return this.servers.filter((server) => !excluded.includes(server));
  }

  /** Returns the member that leads the highest term that any member has reached. */
  leaderOf(group: readonly NodeId[] = this.servers): NodeId | undefined {
    const term = Math.max(...group.map((server) => this.status(server).term));
    return group.find((server) => this.status(server).isLeader && this.status(server).term === term);
  }

  /** Returns the leader if all members are in its term. */
  settledLeaderOf(group: readonly NodeId[] = this.servers): NodeId | undefined {
    const leader = this.leaderOf(group);
    return leader && group.every((server) => this.status(server).term === this.status(leader).term)
      ? leader
      : undefined;
  }

  diskSize(server: NodeId): number {
    return canonicalText(this.run.disk(server)).length;
  }

  // Waiting.

  /** Runs until `find` returns a value. */
  *waitFor<Found>(find: () => Found | undefined | false, withinMs: number): Steps<Found | undefined> {
    let found = find();
    const isReached = (): boolean => (found ||= find()) !== undefined && found !== false;
    yield { do: 'await', isReached, withinMs };
    return found === false ? undefined : found;
  }

  /** Runs until `select` returns a value for a new event. */
  *waitForEvent<Found>(select: (event: TraceEvent) => Found | undefined, withinMs: number): Steps<Found | undefined> {
    const { events } = this.run;
    let next = events.length;
    return yield* this.waitFor(() => {
      while (next < events.length) {
        const found = select(events[next++] as TraceEvent);
        if (found !== undefined) return found;
      }
      return undefined;
    }, withinMs);
  }

  /** Runs until a server that `accepts` has just sent a message or reply to another server. Returns the sender. */
  waitForSender(accepts: (server: NodeId) => boolean, withinMs: number): Steps<NodeId | undefined> {
    return this.waitForEvent((event) => {
      if (event.kind !== 'leave' || !('to' in event.departure)) return undefined;
      const { node, departure } = event;
      return this.servers.includes(node) && this.servers.includes(departure.to) && accepts(node) ? node : undefined;
    }, withinMs);
  }

  /** Runs until the server has finished one write and at once begun another. Returns whether it did. */
  *waitForSecondWrite(server: NodeId, withinMs: number): Steps<boolean> {
    let hasJustWritten = false;
    const isSecondWrite = (event: TraceEvent): true | undefined => {
      if (!('node' in event) || event.node !== server) return undefined;
      if (event.kind !== 'leave') hasJustWritten = event.kind === 'written';
      return (hasJustWritten && event.kind === 'leave' && event.departure.kind === 'persist') || undefined;
    };
    return (yield* this.waitForEvent(isSecondWrite, withinMs)) === true;
  }

  /** Runs until the server's lastApplied rises. Returns whether it did. */
  *waitForApply(server: NodeId, withinMs: number): Steps<boolean> {
    const index = this.status(server).lastApplied;
    return (yield* this.waitFor(() => this.status(server).lastApplied > index, withinMs)) === true;
  }

  // Requirements.

  /** Short logs get a shorter deadline, so that a stalled run fails sooner. */
  get #progressMs(): number {
    return Math.min(PROGRESS_MS, ELECTION_MS + MS_PER_REQUEST * (this.#submittedCount + this.#begunCount));
  }

  *fail(rule: typeof raftRules.progress, nodes: readonly NodeId[], summary: string, expected: string): Steps<never> {
    const got = this.servers.map((server) => this.#describe(server)).join('; ');
    yield { do: 'fail', rule, nodes, summary, expected, got };
    throw new Error('A failed run does not continue.');
  }

  #describe(server: NodeId): string {
    if (!this.run.state(server)) return `${server} is down`;
    const { term, isLeader, lastApplied } = this.status(server);
    return `${server} ${isLeader ? 'leads' : 'is in'} term ${term}${lastApplied > 0 ? `, lastApplied ${lastApplied}` : ''}`;
  }

  /** Returns at the moment when a member becomes the leader, before its first messages arrive. */
  *requireLeader(group: readonly NodeId[] = this.servers): Steps<NodeId> {
    const leader = yield* this.waitFor(() => this.leaderOf(group), ELECTION_MS);
    const expected = `a leader within ${ELECTION_MS} ms, because a majority is connected`;
    return (
      leader ?? (yield* this.fail(electionRule, group.slice(0, 1), `${group.join(', ')} elected no leader`, expected))
    );
  }

  /** Requires a leader whose term all members share for `forMs`. */
  *requireStableLeader(group: readonly NodeId[] = this.servers, forMs = 100): Steps<NodeId> {
    const endMs = this.run.now() + ELECTION_MS;
    let leader = yield* this.requireLeader(group);
    while (this.run.now() < endMs) {
      const settled = yield* this.waitFor(() => this.settledLeaderOf(group), endMs - this.run.now());
      if (settled === undefined) break;
      leader = settled;
      if (!(yield* this.waitFor(() => this.settledLeaderOf(group) !== settled, forMs))) return settled;
    }
    const lagging = group.find((server) => this.status(server).term !== this.status(leader).term);
    return yield* this.fail(
      electionRule,
      [lagging ?? leader],
      `${group.join(', ')} never stayed in one leader's term for ${forMs} ms`,
      'a leader that keeps its term while nothing fails, and followers that adopt that term',
    );
  }

  /** Requires that the members apply what the leader has applied, without further requests. */
  *requireCaughtUp(group: readonly NodeId[] = this.servers): Steps {
    const leader = yield* this.requireStableLeader(group);
    const index = this.status(leader).lastApplied;
    const findLagging = (): NodeId | undefined => group.find((server) => this.status(server).lastApplied < index);
    const withinMs = this.#progressMs;
    yield* this.waitFor(() => findLagging() === undefined, withinMs);
    const lagging = findLagging();
    if (lagging === undefined) return;
    const expected = `every connected server catches up within ${withinMs} ms, even without a new request`;
    yield* this.fail(raftRules.progress, [lagging], `${lagging} never applied entry ${index}`, expected);
  }

  /** Requires a result, and repeats the operation as a new one after any other outcome. */
  *requireResult(client: NodeId, operation: KvOperation): Steps {
    const withinMs = this.#progressMs;
    const endMs = this.run.now() + withinMs;
    while (this.run.now() < endMs) {
      yield* this.waitFor(() => this.run.isFree(client), endMs - this.run.now());
      yield* this.begin(client, operation);
      if ((yield* this.waitForOutcome(client, endMs - this.run.now()))?.type === 'ok') return;
    }
    yield* this.fail(
      raftRules.progress,
      [this.leaderOf() ?? client],
      `${client}'s ${operation.type} of ${operation.key} never got a result`,
      `a result within ${withinMs} ms, because a majority is connected`,
    );
  }

  /** Requires `count` writes of new values to x. */
  *requireWrites(client: NodeId, count = 1, valueOf: (n: number) => number | string = (n) => n): Steps {
    for (let i = 0; i < count; i++)
      yield* this.requireResult(client, { type: 'write', key: 'x', value: valueOf(++this.#valueCount) });
  }

  // Requests.

  *begin(client: NodeId, operation: KvOperation): Steps {
    this.#begunCount++;
    yield { do: 'ask', node: client, message: operation };
  }

  waitForOutcome(client: NodeId, withinMs: number): Steps<KvOutcome | undefined> {
    return this.waitForEvent(
      (event) =>
        event.kind === 'leave' && event.node === client && event.departure.kind === 'answer'
          ? (event.departure.reply as KvOutcome)
          : undefined,
      withinMs,
    );
  }

  /** Hands writes directly to a server, each from a client of its own that never retries. No client reads their key. */
  *submit(server: NodeId, count = 1, valueOf: (n: number) => number | string = (n) => n): Steps {
    for (let i = 0; i < count; i++) {
      const n = ++this.#submittedCount;
      yield {
        do: 'ask',
        node: server,
        message: { type: 'write', key: 'z', value: valueOf(n), clientId: `D${n}`, seq: 1 },
      };
    }
  }

  // Faults.

  /** Cuts every link between servers, except these one-way links. */
  *allowOnly(...allowed: readonly (readonly [from: NodeId, to: NodeId])[]): Steps {
    const all = this.servers.flatMap((from) => this.except(from).map((to) => [from, to] as const));
    yield { do: 'cut', links: all.filter(([from, to]) => !allowed.some(([a, b]) => a === from && b === to)) };
  }

  *inject(action: 'crash' | 'restart' | 'pause' | 'resume', nodes: readonly NodeId[]): Steps {
    for (const node of nodes) yield { do: action, node };
  }

  *reboot(servers: readonly NodeId[]): Steps {
    yield* this.inject('crash', servers);
    yield* this.inject('restart', servers);
  }

  /** Keeps a duplicate of every later message on these links, for `deliverHeld`. */
  *keepDuplicates(senders: readonly NodeId[] = this.servers, receivers: readonly NodeId[] = this.servers): Steps {
    for (const from of senders) for (const to of receivers) yield { do: 'hold', from, to, duplicates: true };
  }

  /** Delivers the held messages and duplicates, and runs until their receivers have handled them. */
  *deliverHeld(order: 'oldest-first' | 'newest-first', from?: NodeId): Steps {
    yield { do: 'release', order, ...(from && { from }) };
    yield wait(0);
  }

  /** Tries to make a server the leader, by pausing the others until it has begun elections. Returns whether it leads. */
  *promote(server: NodeId, group: readonly NodeId[], attemptsMax = 5): Steps<boolean> {
    const others = group.filter((other) => other !== server);
    for (let attempt = 0; attempt < attemptsMax && this.leaderOf(group) !== server; attempt++) {
      yield* this.inject('pause', others);
      yield wait(700);
      yield* this.inject('resume', others);
      yield wait(20);
      yield* this.requireStableLeader(group, 40);
    }
    return this.leaderOf(group) === server;
  }
}
