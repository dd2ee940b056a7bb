import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { ObservedRun, Reaction, Reactions } from '../../harness/cluster/reactions.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { crash, note, restart, wait } from '../../harness/suite/scenarios/script.ts';
import { lastIndexOf, snapshotIndexOf, termOf, type RaftDisk, type RaftStateCopy } from './trace-types.ts';
import { commandText } from './command-text.ts';
import type { AppendEntries, ClientCommand } from './messages.ts';
import { ProgressWatch, type Goal, type Stage } from './progress-watch.ts';
import { raftRules } from './rules.ts';
import { commandAt, laggingLog, leaderLog, minorityOf, nameOf, retriedCommand, type RaftSize } from './sized-setup.ts';
import type { Command, Index, LogEntry } from './state.ts';

/*
 * All servers restart from logs that are built for the size, and S1 is elected. It gets the size's commands once. Every
 * server must then catch up, without a retry or a further command. Last, a client may repeat an old request at S2.
 */

/** What a task's node does beyond replication, and what else the task requires. */
export interface SizedRunOptions {
  /** Whether the leader replies to clients, as from task 6 on. */
  readonly replies?: boolean;
  /** Whether a new leader appends a no-op, as from task 8 on. */
  readonly hasNoOp?: boolean;
  /** Spares the reference leader a long search for the last matching entry, as conflict hints would. */
  readonly skipsProbes?: boolean;
  readonly network?: Scenario['network'];
  readonly beforeElection?: (size: RaftSize) => Reactions;
  readonly afterCatchUp?: Reactions;
}

/** The number of writes after which S2 crashes, with `after each write`. */
const CRASH_COUNT = 3;
/** Long enough for a heartbeat to arrive. */
const HEARTBEAT_WAIT_MS = 55;

export function sizedScenario(size: RaftSize, options: SizedRunOptions): Scenario {
  const log = leaderLog(size);
  const lagging = laggingLog(size, log);
  const logOf = (id: NodeId): readonly LogEntry[] => (minorityOf(size).includes(id) ? lagging : log);
  return {
    name: nameOf(size),
    servers: size.servers,
    start: Object.fromEntries(serversOf(size).map((id) => [id, { currentTerm: 2, log: logOf(id) }])),
    manualTimers: ['election'],
    network: options.network ?? { delayMsMin: 1, delayMsMax: 3 },
    // Each write takes time, so a crash can come between two of them.
    disk: { writeMsMin: 1, writeMsMax: 1 },
    // `ProgressWatch` ends a long run.
    messageLimitFactor: 10,
    reactions: (run) => new SizedRun(run, size, options, log).steps(),
  };
}

class SizedRun {
  readonly #run: ObservedRun;
  readonly #size: RaftSize;
  readonly #options: SizedRunOptions;
  readonly #watch: ProgressWatch;
  /** S1's log before its election. */
  readonly #inherited: readonly LogEntry[];
  /** The last index that S1's log must have by now. */
  #lastIndex: Index;

  constructor(run: ObservedRun, size: RaftSize, options: SizedRunOptions, inherited: readonly LogEntry[]) {
    this.#run = run;
    this.#size = size;
    this.#options = options;
    this.#watch = new ProgressWatch(run, 'S2');
    this.#inherited = inherited;
    this.#lastIndex = inherited.length + (options.hasNoOp ? 1 : 0);
  }

  *steps(): Generator<Reaction, void> {
    const { servers } = this.#run;
    const { crash: crashPoint, retryAfter } = this.#size;
    const absent = crashPoint === 'never' || servers.length < 3 ? [] : minorityOf(this.#size);
    yield* this.#options.beforeElection?.(this.#size)(this.#run) ?? [];
    if (crashPoint !== 'before the commands') yield* absent.map(crash);
    yield* this.#elect('S1');
    // A leader may put off its no-op, and then take a client's entry for it.
    if (!(yield* this.#watch.waitFor(() => lastIndexOf(this.#leaderState()) >= this.#lastIndex))) return;
    yield* this.#skipProbes();
    if (crashPoint === 'before the commands') {
      if (!(yield* this.#watch.reach(this.#goalsFor(servers)))) return;
      yield* absent.map(crash);
    }
    const commands = Array.from({ length: this.#size.commands }, () => commandAt(++this.#lastIndex, this.#size));
    const askedAt = this.#run.events.length;
    for (const command of commands) yield { do: 'ask', node: 'S1', message: { command } };
    if (absent.length > 0 && !(yield* this.#continueWithout(absent))) return;
    if (crashPoint === 'after each write' && !(yield* this.#crashAfterWrites())) return;
    if (!(yield* this.#watch.reach(this.#goalsFor(servers)))) return;
    if (this.#options.replies && !(yield* this.#expectResults('S1', commands, askedAt))) return;
    yield* this.#options.afterCatchUp?.(this.#run) ?? [];
    if (retryAfter !== 'no retry') yield* this.#retry();
  }

  #leaderState(): RaftStateCopy {
    return this.#run.state('S1') as unknown as RaftStateCopy;
  }

  /** An earlier candidate may have used up the next term, so the server gets a second attempt. */
  *#elect(node: NodeId): Iterable<Reaction> {
    const isLeader = (): boolean => this.#run.state(node)?.['role'] === 'leader';
    for (let attempt = 0; attempt < 2 && !isLeader(); attempt++) {
      yield { do: 'timeout', node, timer: 'election' };
      yield { do: 'await', isReached: isLeader, withinMs: 1500 };
    }
    yield {
      do: 'expect',
      all: [{ node, field: 'role', is: 'leader' }],
      otherwise: `${node} must win an election, because its log must be as up-to-date as those of a majority`,
      rule: raftRules.progress,
    };
  }

  /** Lists what S1 and the running `servers` must achieve, causes first. */
  #goalsFor(servers: readonly NodeId[]): readonly Goal[] {
    const atLeast = this.#lastIndex;
    const replicated = servers.slice(1).map((peer) => ({
      node: 'S1',
      field: `matchIndex.${peer}`,
      atLeast,
      otherwise: `S1 must bring ${peer} up to entry ${atLeast}, even if no new command arrives`,
      rule: raftRules.replication,
    }));
    // Entries of earlier terms are committed only with one of the current term. Raft §5.4.2.
    if (atLeast === this.#inherited.length) return replicated;
    const each = (field: string, verb: string, rule: Goal['rule']): readonly Goal[] =>
      servers.map((node) => ({
        node,
        field,
        atLeast,
        otherwise: `${node} must ${verb} the entries up to ${atLeast}, even if no new command arrives`,
        rule,
      }));
    return [
      ...replicated,
      ...each('commitIndex', 'commit', raftRules.commitment),
      ...each('lastApplied', 'apply', raftRules.applying),
    ];
  }

  *#continueWithout(absent: readonly NodeId[]): Stage {
    const majority = this.#run.servers.filter((id) => !absent.includes(id));
    if (!(yield* this.#watch.reach(this.#goalsFor(majority)))) return false;
    yield wait(HEARTBEAT_WAIT_MS);
    yield* absent.map(restart);
    yield* this.#skipProbes();
    return true;
  }

  /** After the first rejections, sends all inherited entries of term 2 to the running servers that lack them. */
  *#skipProbes(): Iterable<Reaction> {
    const entries = this.#inherited.filter(({ term }) => term === 2);
    if (!this.#options.skipsProbes || entries.length <= 10) return;
    const lacksEntries = (id: NodeId): boolean => {
      const state = this.#run.state(id) as RaftStateCopy | undefined;
      return state !== undefined && termOf(state, this.#inherited.length) !== 2;
    };
    const lagging = minorityOf(this.#size).filter(lacksEntries);
    if (lagging.length === 0) return;
    yield wait(HEARTBEAT_WAIT_MS);
    const leader = this.#leaderState();
    if (leader.role !== 'leader') return;
    const message: AppendEntries = {
      type: 'AppendEntries',
      term: leader.currentTerm,
      leaderId: 'S1',
      prevLogIndex: this.#inherited.length - entries.length,
      prevLogTerm: 1,
      entries,
      leaderCommit: leader.commitIndex,
    };
    for (const to of lagging) yield { do: 'inject', from: 'S1', to, message };
  }

  /** Restarts S2 right after each of its first writes that change its log or snapshot. */
  *#crashAfterWrites(): Stage {
    const goals = this.#goalsFor(this.#run.servers);
    const stored = (): string => {
      const disk = this.#run.disk('S2') as unknown as RaftDisk;
      const last = lastIndexOf(disk);
      return [snapshotIndexOf(disk), disk.lastDiscardedIndex, last, termOf(disk, last)].join();
    };
    for (let count = 0; count < CRASH_COUNT; count++) {
      const before = stored();
      if (!(yield* this.#watch.waitFor(() => stored() !== before || this.#watch.holds(goals)))) return false;
      // Without a write, the cluster has caught up or is stuck.
      if (stored() === before) return yield* this.#watch.expect(goals);
      yield* [crash('S2'), restart('S2')];
    }
    return true;
  }

  /** Requires a successful reply to each command. They were sent after the first `askedAt` events. */
  *#expectResults(node: NodeId, commands: readonly Command[], askedAt: number): Stage {
    const { events } = this.#run;
    const pending = new Map(commands.map((command) => [commandText(command), 'no reply']));
    let next = askedAt;
    const isAnswered = (): boolean => {
      for (let event = events[next]; event; event = events[++next]) {
        if (event.kind !== 'leave' || event.departure.kind !== 'answer') continue;
        const { request, reply } = event.departure;
        const command = commandText((request as ClientCommand).command);
        if ((reply as { readonly ok?: unknown } | null)?.ok === true) pending.delete(command);
        else if (pending.has(command)) pending.set(command, canonicalText(reply));
      }
      return pending.size === 0;
    };
    if (!(yield* this.#watch.waitFor(isAnswered))) return false;
    const [first] = pending;
    if (!first) return true;
    const [command, reply] = first;
    const which =
      commands.length === 1 ? command : `${pending.size} of ${commands.length} requests, such as ${command}`;
    yield {
      do: 'fail',
      rule: raftRules.answers,
      summary: `${node} sent no result for ${which}, although all servers are connected`,
      got: reply,
      expected: 'the result of each command, without a retry',
      nodes: [node],
    };
    return false;
  }

  /** The retry goes to S2, which may know the request only from a snapshot. */
  *#retry(): Stage {
    const node = this.#run.servers.length > 1 ? 'S2' : 'S1';
    yield note(`c0 has missed the result of its request, and retries at ${node}`);
    yield* this.#elect(node);
    const askedAt = this.#run.events.length;
    yield { do: 'ask', node, message: { command: retriedCommand } };
    return yield* this.#expectResults(node, [retriedCommand], askedAt);
  }
}
