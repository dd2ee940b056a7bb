// The steps in which every script is written. Scripts call their `Driver` `d`.

import { ask, canonicalText, connect, raftRules, wait, type Scenario, type WrongFact } from '#harness/suite';
import type { KvOperation, KvOutcome, KvReply, KvRequest, NodeId, Status } from '#tasks/electives/whole-raft';
import { connectedServers, explainLostLeadership, explainMissingLeader } from './stall-checks.ts';
import { orderByDuty, senderOf, statusIn } from './stall-checks.ts';
import type { ObservedLeadership, ObservedRun } from './stall-checks.ts';

type Reactions = NonNullable<Scenario['reactions']>;
export type Reaction = ReturnType<Reactions> extends Iterable<infer Item> ? Item : never;
export type TraceEvent = ObservedRun['events'][number];

/** An operation, and optionally the server that its client asks first. */
type AddressedOperation = KvOperation & { readonly firstServer?: NodeId };

/** A piece of a script. Run it with `yield*`. */
export type Steps<Result = void> = Generator<Reaction, Result, undefined>;

/** The lesson's deadlines, for a connected majority on a reliable network. */
export const ELECTION_MS = 10_000;
export const PROGRESS_MS = 30_000;
/** A leader may repair a log by one entry per heartbeat, first backwards and then forwards. */
export const MS_PER_REQUEST = 200;
/** How long the lesson's clients wait for a reply. */
export const CLIENT_TIMEOUT_MS = 500;
/** A heartbeat or a vote has fewer characters than this. */
const LARGE_MESSAGE_LENGTH = 300;

const electionRule = { ...raftRules.progress, source: 'Raft §5.2' };

/** Turns a script that uses a `Driver` into a scenario's `reactions`. */
export const driven =
  (script: (driver: Driver) => Steps): Reactions =>
  (run) =>
    script(new Driver(run));

/**
 * Steers a cluster of unknown design. It observes only the servers' statuses, the sizes of their disks and messages,
 * that they send or write something, and the clients' outcomes. A `require…` method fails the run at its deadline, and
 * a `waitFor…` method just returns.
 */
export class Driver {
  readonly run: ObservedRun;
  readonly servers: readonly NodeId[];
  /** The assumptions that did not hold in this run. */
  readonly missed: string[] = [];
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
    return statusIn(this.run.state(server) ?? {});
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

  /** Whether the node has handled a message or reply of the sender since that time. */
  hasHeard(node: NodeId, sender: NodeId, sinceMs = 0): boolean {
    const last = this.run.events.findLast(
      (step) => step.kind === 'step' && step.node === node && senderOf(step) === sender,
    );
    return last !== undefined && last.at >= sinceMs;
  }

  /**
   * Whether the servers talked before any of them raised its term. Such a server begins no election while it is cut
   * off.
   */
  get usesPreVote(): boolean {
    const first = this.run.events.find((event) =>
      event.kind === 'step'
        ? statusIn(event.after).term > 0
        : event.kind === 'leave' && event.departure.kind === 'send' && this.servers.includes(event.node),
    );
    return first?.kind === 'leave';
  }

  /**
   * States what must have happened for the script to test anything, and returns `outcome`. A falsy one fails no run.
   */
  assume<Outcome>(text: string, outcome: Outcome): Outcome {
    if (!outcome) this.missed.push(text);
    return outcome;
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

  /**
   * Runs until the server has handled a message that is large enough for a part of a snapshot. Returns whether it has.
   */
  *waitForLargeMessage(server: NodeId, withinMs: number): Steps<boolean> {
    const hasArrived = yield* this.waitForEvent((step) => {
      if (step.kind !== 'step' || step.node !== server || step.event.kind !== 'message') return undefined;
      return canonicalText(step.event.message).length > LARGE_MESSAGE_LENGTH || undefined;
    }, withinMs);
    return hasArrived === true;
  }

  /** Runs until a write makes the server's disk smaller, as a snapshot does. Returns whether one did. */
  *waitForCompaction(server: NodeId, withinMs: number): Steps<boolean> {
    let size = this.diskSize(server);
    const isCompaction = (event: TraceEvent): true | undefined => {
      if (event.kind !== 'written' || event.node !== server) return undefined;
      const before = size;
      size = this.diskSize(server);
      return size < before - LARGE_MESSAGE_LENGTH || undefined;
    };
    return (yield* this.waitForEvent(isCompaction, withinMs)) === true;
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

  *fail(
    rule: typeof raftRules.progress,
    nodes: readonly NodeId[],
    summary: string,
    expected: string,
    fact?: WrongFact,
  ): Steps<never> {
    const got = this.servers.map((server) => this.#describe(server)).join('; ');
    yield { do: 'fail', rule, nodes, summary, expected, got, wrong: fact };
    throw new Error('A failed run does not continue.');
  }

  #describe(server: NodeId): string {
    if (!this.run.state(server)) return `${server} is down`;
    const { term, isLeader, lastApplied } = this.status(server);
    return `${server} ${isLeader ? 'leads' : 'is in'} term ${term}${lastApplied > 0 ? `, lastApplied ${lastApplied}` : ''}`;
  }

  /** Returns at the moment when a member becomes the leader, before its first messages arrive. */
  *requireLeader(group: readonly NodeId[] = this.servers): Steps<NodeId> {
    const startMs = this.run.now();
    const leader = yield* this.waitFor(() => this.leaderOf(group), ELECTION_MS);
    if (leader !== undefined) return leader;
    const { nodes, summary } = explainMissingLeader(this, group, startMs);
    const expected = `a leader of the newest term within ${ELECTION_MS} ms, because a majority is connected`;
    return yield* this.fail(electionRule, nodes, summary, expected);
  }

  #leadershipOf(leader: NodeId): ObservedLeadership {
    return { leader, term: this.status(leader).term, atMs: this.run.now() };
  }

  /** Fails if the leadership has ended without a fault, which explains a missed deadline better than its symptom. */
  *#failIfLost(group: readonly NodeId[], leadership: ObservedLeadership | undefined, expected: string): Steps {
    const lost = leadership && explainLostLeadership(this, group, leadership);
    if (lost) yield* this.fail(electionRule, lost.nodes, lost.summary, expected, lost.wrong);
  }

  /** Requires a leader whose term all members share for `forMs`. */
  *requireStableLeader(group: readonly NodeId[] = this.servers, forMs = 100): Steps<NodeId> {
    const endMs = this.run.now() + ELECTION_MS;
    let leader = yield* this.requireLeader(group);
    let leadership: ObservedLeadership | undefined;
    while (this.run.now() < endMs) {
      const settled = yield* this.waitFor(() => this.settledLeaderOf(group), endMs - this.run.now());
      if (settled === undefined) break;
      leader = settled;
      leadership = this.#leadershipOf(settled);
      if (!(yield* this.waitFor(() => this.settledLeaderOf(group) !== settled, forMs))) return settled;
    }
    const expected = 'a leader that keeps its term while nothing fails, and followers that adopt that term';
    yield* this.#failIfLost(group, leadership, expected);
    leader = this.leaderOf(group) ?? leader;
    const lagging = group.find((server) => this.status(server).term !== this.status(leader).term);
    return yield* this.fail(
      electionRule,
      orderByDuty(this, leader, lagging ?? leader),
      `${group.join(', ')} did not stay in one leader's term for ${forMs} ms`,
      expected,
    );
  }

  /** Requires that the members apply what the leader has applied, without further requests. */
  *requireCaughtUp(group: readonly NodeId[] = this.servers): Steps {
    const leader = yield* this.requireStableLeader(group);
    const leadership = this.#leadershipOf(leader);
    const index = this.status(leader).lastApplied;
    const findLagging = (): NodeId | undefined => group.find((server) => this.status(server).lastApplied < index);
    const withinMs = this.#progressMs;
    yield* this.waitFor(() => findLagging() === undefined, withinMs);
    const lagging = findLagging();
    if (lagging === undefined) return;
    yield* this.#failIfLost(group, leadership, `${leader} keeps leading, so that ${lagging} applies entry ${index}`);
    yield* this.fail(
      raftRules.progress,
      orderByDuty(this, leader, lagging),
      `${lagging} has not applied entry ${index}, which the leader ${leader} has applied`,
      `every connected server catches up within ${withinMs} ms, even without a new request`,
    );
  }

  /** Requires a result, and repeats the operation as a new one after any other outcome. */
  *requireResult(client: NodeId, operation: AddressedOperation): Steps {
    const withinMs = this.#progressMs;
    const endMs = this.run.now() + withinMs;
    while (this.run.now() < endMs) {
      yield* this.waitFor(() => this.run.isFree(client), endMs - this.run.now());
      yield* this.begin(client, operation);
      if ((yield* this.waitForOutcome(client, endMs - this.run.now()))?.type === 'ok') return;
    }
    yield* this.#failWithoutResult(`${client}'s ${operation.type} of ${operation.key}`, withinMs);
  }

  /**
   * Requires that the group's leader acknowledges a write to z, and returns that leader at the moment when it does.
   * Unlike a client, this wastes no time on the servers outside the group.
   */
  requireCommit(group: readonly NodeId[], value: number | string): Steps<NodeId> {
    const name = `a write to the majority ${group.toSorted().join(', ')}`;
    return this.requireAcknowledgement(group, name, () => this.newRequest({ type: 'write', key: 'z', value }));
  }

  /** Hands the group's leader one `nextWrite` after another, until it acknowledges one of them. Returns that leader. */
  *requireAcknowledgement(group: readonly NodeId[], name: string, nextWrite: () => KvRequest): Steps<NodeId> {
    const withinMs = this.#progressMs;
    const endMs = this.run.now() + withinMs;
    const clientIds = new Set<string>();
    while (this.run.now() < endMs) {
      const leader = yield* this.waitFor(() => this.leaderOf(group), endMs - this.run.now());
      if (leader === undefined) break;
      const request = nextWrite();
      clientIds.add(request.clientId);
      const firstNew = this.run.events.length;
      const isAcknowledgement = (event: TraceEvent): boolean =>
        event.kind === 'leave' &&
        event.departure.kind === 'answer' &&
        clientIds.has((event.departure.request as KvRequest).clientId) &&
        (event.departure.reply as KvReply | null)?.type === 'write_ok';
      yield ask(leader, request);
      if (this.run.events.slice(firstNew).some(isAcknowledgement)) return leader;
      const isAcknowledged = yield* this.waitForEvent((event) => {
        if (isAcknowledgement(event)) return true;
        return this.status(leader).isLeader ? undefined : 'deposed';
      }, CLIENT_TIMEOUT_MS);
      if (isAcknowledged === true) return leader;
    }
    return yield* this.#failWithoutResult(name, withinMs);
  }

  *#failWithoutResult(request: string, withinMs: number): Steps<never> {
    const group = connectedServers(this);
    const leader = this.leaderOf(group);
    return yield* this.fail(
      raftRules.progress,
      leader === undefined ? explainMissingLeader(this, group, this.run.now() - withinMs).nodes : [leader],
      `${request} never got a result`,
      `a result within ${withinMs} ms, because a majority is connected`,
    );
  }

  /** Requires `count` writes of new values to x. */
  *requireWrites(client: NodeId, count = 1, valueOf: (n: number) => number | string = (n) => n): Steps {
    for (let i = 0; i < count; i++)
      yield* this.requireResult(client, { type: 'write', key: 'x', value: valueOf(++this.#valueCount) });
  }

  // Requests.

  *begin(client: NodeId, operation: AddressedOperation): Steps {
    this.#begunCount++;
    yield ask(client, operation);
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

  /** Builds the only request of a new client. */
  newRequest(operation: KvOperation): KvRequest {
    return { ...operation, clientId: `D${++this.#submittedCount}`, seq: 1 };
  }

  /** Hands writes directly to a server, each from a client of its own that never retries. No client reads their key. */
  *submit(server: NodeId, count = 1, valueOf: (n: number) => number | string = (n) => n): Steps {
    for (let i = 0; i < count; i++) {
      const value = valueOf(this.#submittedCount + 1);
      yield ask(server, this.newRequest({ type: 'write', key: 'z', value }));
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

  /**
   * Tries to make a server the leader, by pausing the others until it has begun elections. Returns whether it leads.
   */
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

  /**
   * Tries to make a follower the leader, whatever its timeouts, and returns at the moment when it wins. Leaves only the
   * links between it and each voter.
   */
  *elect(server: NodeId, voters: readonly NodeId[], withinMs = ELECTION_MS): Steps<boolean> {
    const { term } = this.status(server);
    yield connect(...voters.map((voter) => [server, voter]));
    yield* this.inject('pause', voters);
    // The voters time out when they resume, so the server needs a lead of two terms.
    if (!this.usesPreVote) yield* this.waitFor(() => this.status(server).term >= term + 2, ELECTION_MS);
    yield* this.inject('resume', voters);
    return (yield* this.waitFor(() => this.status(server).isLeader, withinMs)) === true;
  }

  /** Gives a server that must not win the first chance to ask for votes. */
  *provokeCandidacy(server: NodeId, group: readonly NodeId[]): Steps {
    const firstNew = this.run.events.length;
    yield* this.promote(server, group, 1);
    const first = this.run.events
      .slice(firstNew)
      .find(
        (event) =>
          event.kind === 'resume' ||
          (event.kind === 'leave' && event.node === server && event.departure.kind === 'send'),
      );
    this.assume('the outdated server asked for votes first', first?.kind === 'leave');
  }
}
