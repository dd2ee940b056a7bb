import { addServer, put, removeServer, type Call } from '#harness/suite';
import type { ChangeRequest, Index, MembershipState, NodeId } from '#tasks/electives/membership';
import { allServers, ids } from './calls.ts';
import type { Expectation, ReplyKind, Stage } from './checks.ts';

/** One more than the highest limit on catch-up rounds that the lesson allows. */
const ROUNDS = 21;

const repeat = (times: number, calls: () => readonly Call[]): Call[] => Array.from({ length: times }, calls).flat();

/**
 * Builds the calls that take S1 through elections and membership changes, as the Raft node would make them, and tracks
 * the state that every correct solution must be in. The lesson lets the learner choose some timeouts from a range, so
 * a history avoids durations within those ranges.
 */
export class LeaderHistory {
  members: readonly NodeId[];
  readonly initialMembers: readonly NodeId[];
  readonly stages: Stage[] = [];
  #nowMs = 5000;
  #term = 0;
  #lastIndex: Index = 0;
  #commitIndex: Index = 0;
  #configurationIndex: Index = 0;
  #matchIndex: Record<NodeId, Index> = {};
  #acceptedRequest = 0;
  #isReady = false;
  #isRequestPending = false;
  #joining: NodeId[] = [];
  #leaving: NodeId[] = [];

  constructor(initialMembers: readonly NodeId[]) {
    this.initialMembers = this.members = initialMembers;
    this.elect();
  }

  elect(): this {
    this.#term += 1;
    this.#lastIndex += 1;
    this.#isReady = false;
    this.#matchIndex = Object.fromEntries(allServers.slice(1).map((id) => [id, 0]));
    const nextIndex = Object.fromEntries(allServers.slice(1).map((id) => [id, this.#lastIndex]));
    const sets = { role: 'leader', leaderId: 'S1', currentTerm: this.#term, matchIndex: this.#matchIndex, nextIndex };
    this.#nowMs += 200;
    return this.#stage('elected', `S1 wins term ${this.#term}; its no-op is entry ${this.#lastIndex}`, [
      { call: 'parts.noop.onElected', sets, atMs: this.#nowMs },
      this.#advance(),
    ]);
  }

  /** Commits the log through `index` with the smallest majority. `index` must not be before the last configuration. */
  commit(index = this.#lastIndex): this {
    const stepsDown = !this.members.includes('S1');
    const completes = this.#isRequestPending && this.#joining.length === 0;
    const calls = [this.#commitThrough(index), ...(stepsDown ? [{ call: 'onSteppedDown', atMs: this.#nowMs }] : [])];
    this.#isReady = true;
    this.#leaving = [];
    if (completes) this.#isRequestPending = false;
    return this.#stage(completes ? 'change-committed' : 'committed', `entry ${index} is committed`, calls, {
      stepsDown,
      ...(completes && { replies: ['ok'] }),
    });
  }

  /** Commits everything before the configuration. */
  commitEarlierEntries(): this {
    const index = this.#configurationIndex - 1;
    return this.#stage('uncommitted', `entry ${index} is committed`, [this.#commitThrough(index)]);
  }

  /** Commits the configuration, but not the commands after it. */
  commitConfiguration(): this {
    return this.commit(this.#configurationIndex);
  }

  commands(count: number): this {
    const calls = repeat(count, () => [this.#command(), this.#advance()]);
    return this.#stage('commands', `clients extend the log to entry ${this.#lastIndex}`, calls);
  }

  /** Discards the whole log, which must be committed. */
  compact(): this {
    const configuration = { index: this.#configurationIndex, servers: this.members };
    const snapshot = { lastIncludedIndex: this.#lastIndex, lastIncludedTerm: this.#term, data: null };
    return this.#stage('compacted', `a snapshot replaces entries 1 to ${this.#lastIndex}`, [
      this.#advance(0, {
        log: [],
        lastDiscardedIndex: this.#lastIndex,
        snapshot,
        baseConfiguration: configuration,
        configuration,
      }),
    ]);
  }

  wait(ms: number): this {
    return this.#stage('waiting', `${ms} ms pass`, [this.#advance(ms / 2), this.#advance(ms / 2)]);
  }

  add(server: NodeId): this {
    return this.#request(addServer(server), this.members.includes(server));
  }

  remove(server: NodeId): this {
    return this.#request(removeServer(server), !this.members.includes(server) || this.members.length === 1);
  }

  /** The joining server stores all but the last entry. */
  almostCatchUp(): this {
    const index = this.#lastIndex - 1;
    return this.#stage('behind', `${this.#joiningServer} stores the entries through ${index}`, [
      this.#store(index, 10),
    ]);
  }

  /** The joining server stores the whole log. */
  catchUp(): this {
    const calls = [this.#store(this.#lastIndex, 10), ...this.#idleEvents()];
    return this.#join('caught-up', `${this.#joiningServer} stores the whole log; ${ROUNDS} more events follow`, calls);
  }

  /** The joining server stays one entry behind a growing log. */
  keepUp(): this {
    const calls = repeat(ROUNDS, () => [this.#command(), this.#advance(), this.#store(this.#lastIndex - 1, 20)]);
    return this.#join(
      'keeping-up',
      `a command arrives every 20 ms, ${ROUNDS} times; ${this.#joiningServer} stays one entry behind`,
      calls,
    );
  }

  /** The joining server needs 240 ms for each of the last `count` entries, while two commands arrive. */
  slowRound(count: number): this {
    const target = this.#lastIndex;
    const calls = [
      this.#command(),
      this.#command(),
      ...Array.from({ length: count }, (_, i) => this.#store(target - count + i + 1, 240)),
    ];
    return this.#stage(
      'slow-round',
      `${this.#joiningServer} stores an entry every 240 ms, and reaches entry ${target} of ${this.#lastIndex} after ${count * 240} ms`,
      calls,
    );
  }

  /**
   * The joining server needs 240 ms for each of the last `count` entries, and no command arrives. So the next round is
   * complete as soon as it begins, although matchIndex can't grow any more.
   */
  slowIdleRound(count: number): this {
    const server = this.#joiningServer;
    const calls = Array.from({ length: count - 1 }, (_, i) => this.#store(this.#lastIndex - count + i + 1, 240));
    this.#stage('behind', `${server} stores an entry every 240 ms, through entry ${this.#lastIndex - 1}`, calls);
    return this.#join('caught-up', `${server} stores the last entry; ${ROUNDS} more events follow, but no command`, [
      this.#store(this.#lastIndex, 240),
      ...this.#idleEvents(),
    ]);
  }

  /** The server's reply arrives after the leader has given up on it. The request is then repeated. */
  addCaughtUp(server: NodeId): this {
    const index = this.#lastIndex;
    this.#stage('waiting', `a late reply shows that ${server} has the whole log`, [
      this.#advance(10, this.#acknowledge([server], index)),
    ]);
    this.#acceptedRequest = this.#nextCallNumber;
    this.#isRequestPending = true;
    this.#joining = [server];
    return this.#join('caught-up', `a request to add ${server}; ${ROUNDS} more events follow, but no command`, [
      { call: 'onChangeRequest', with: addServer(server), atMs: this.#nowMs },
      this.#advance(),
      this.#store(index, 1),
      ...this.#idleEvents(),
    ]);
  }

  /** Follows `slowRound` with more slow rounds, until the leader must give up. */
  staySlow(): this {
    const calls = repeat(2 * ROUNDS, () => [this.#command(), this.#store(this.#lastIndex - 2, 240)]);
    return this.#giveUp('always-slow', `${ROUNDS} more rounds take 480 ms each`, calls);
  }

  /** The joining server stops making progress. */
  stall(): this {
    return this.#giveUp(
      'stalled',
      `${this.#joiningServer} stores nothing for 2,200 ms`,
      repeat(22, () => [this.#advance(100)]),
    );
  }

  depose(): this {
    this.#term += 1;
    const expectation: Expectation = this.#isRequestPending ? { replies: ['unknown'] } : {};
    this.#isRequestPending = false;
    this.#joining = [];
    const sets = { role: 'follower', leaderId: null, currentTerm: this.#term };
    return this.#stage(
      'deposed',
      `S1 learns of term ${this.#term}`,
      [{ call: 'onSteppedDown', sets, atMs: this.#nowMs }],
      { stepsDown: true, ...expectation },
    );
  }

  get #joiningServer(): NodeId {
    return this.#joining[0] ?? '';
  }

  /** The fixture uses a call's number as its request id. */
  get #nextCallNumber(): number {
    return this.stages.flatMap((stage) => stage.calls).length + 1;
  }

  /** Enough events for a solution that ends only one round in each. */
  #idleEvents(): Call[] {
    return repeat(ROUNDS, () => [this.#advance(1)]);
  }

  #request(request: ChangeRequest, isInvalid: boolean): this {
    const { type, server } = request;
    const calls = [{ call: 'onChangeRequest', with: request, atMs: this.#nowMs }, this.#advance()];
    const text = `a request to ${type === 'AddServer' ? 'add' : 'remove'} ${server}`;
    const errors: ReplyKind[] = [];
    if (!this.#isReady) errors.push('not-ready');
    if (this.#isRequestPending || this.#configurationIndex > this.#commitIndex) errors.push('busy');
    if (isInvalid) errors.push('invalid');
    const id = this.#nextCallNumber;
    if (errors.length > 0) return this.#stage(errors.join(' '), text, calls, { replies: errors, request: id });
    this.#acceptedRequest = id;
    this.#isRequestPending = true;
    if (type === 'AddServer') {
      this.#joining = [server];
      return this.#stage('add', text, calls);
    }
    this.#leaving = [server];
    return this.#stage('remove', text, calls, this.#configure(this.members.filter((id) => id !== server)));
  }

  #join(id: string, text: string, calls: readonly Call[]): this {
    return this.#stage(id, text, calls, this.#configure([...this.members, ...this.#joining.splice(0)]));
  }

  #giveUp(id: string, text: string, calls: readonly Call[]): this {
    this.#joining = [];
    this.#isRequestPending = false;
    return this.#stage(id, text, calls, { replies: ['timeout'] });
  }

  #configure(members: readonly NodeId[]): Expectation {
    this.members = members;
    this.#configurationIndex = ++this.#lastIndex;
    return { appends: members };
  }

  #command(): Call {
    const entry = { term: this.#term, ...put(`x${++this.#lastIndex}`) };
    return { call: 'parts.snapshots.log.append', args: [entry], atMs: this.#nowMs };
  }

  #store(index: Index, afterMs: number): Call {
    return this.#advance(afterMs, this.#acknowledge([this.#joiningServer], index));
  }

  #commitThrough(index: Index): Call {
    const followers = this.members.filter((id) => id !== 'S1');
    const needed = (this.members.length >> 1) + (this.members.includes('S1') ? 0 : 1);
    this.#commitIndex = index;
    return this.#advance(10, {
      ...this.#acknowledge(followers.slice(0, needed), index),
      commitIndex: index,
      lastApplied: index,
    });
  }

  #acknowledge(servers: readonly NodeId[], index: Index): Partial<MembershipState> {
    this.#matchIndex = { ...this.#matchIndex, ...Object.fromEntries(servers.map((id) => [id, index])) };
    return { matchIndex: this.#matchIndex };
  }

  #advance(afterMs = 0, sets?: Partial<MembershipState>): Call {
    this.#nowMs += afterMs;
    return { call: 'advanceChange', atMs: this.#nowMs, ...(sets && { sets }) };
  }

  #stage(
    id: string,
    text: string,
    calls: readonly Call[],
    expectation: Expectation & Partial<Pick<Stage, 'request'>> = {},
  ): this {
    const stage = { id, text, calls, request: this.#acceptedRequest, ...expectation };
    const targets = { required: [...this.members, ...this.#joining], optional: this.#leaving };
    this.stages.push(
      expectation.stepsDown
        ? stage
        : { ...stage, targets, calls: [...calls, { call: 'replicationTargets', atMs: this.#nowMs }] },
    );
    return this;
  }
}

/** Returns a history in which the leader has committed its no-op. */
export const leaderOf = (members = ids(1, 2, 3)): LeaderHistory => new LeaderHistory(members).commit();
