import type { DiskOptions } from '../disk/disk.ts';
import type { FaultAction, FaultProfile } from '../fault-injection/fault-schedule.ts';
import type { NetworkOptions } from '../network/network.ts';
import type { Adversaries } from '../node/behaviour.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { Rule } from '../trace/checker.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import type { MachineOptions } from './fleet.ts';
import type { Reactions } from './reactions.ts';
import type { Condition, ScriptStep } from './script-step.ts';
import type { Search } from './search/search-target.ts';

export type { ScriptStep };

/**
 * Requests issued during the fault phase. They go to idle clients if the scenario has clients, otherwise to the leader.
 */
export interface Workload {
  readonly everyMs: Milliseconds;
  /** The number of requests that the leader gets at once. Clients issue theirs in quick succession. Defaults to 1. */
  readonly burst?: number;
  /** Builds a request from its 1-based number in the run. */
  readonly command: (count: number) => unknown;
}

/** A fault that lasts until all faults are healed. */
export type Outage = Extract<FaultAction, { do: 'crash' | 'pause' | 'isolate' }>;

/** The time between the random faults and their final healing, in which servers fall behind and the clients stop. */
export interface IdleEnding {
  /** Begins right after the random faults. */
  readonly outage?: Outage;
  /** How long the workload continues after the random faults. */
  readonly busyMs: Milliseconds;
  /** Begins when the workload stops. An isolation replaces an earlier one. */
  readonly laterOutage?: Outage;
  /** How long the outages outlast the workload. */
  readonly quietMs: Milliseconds;
}

/**
 * Something that must happen in a scenario, or else it doesn't test what it is meant to.
 *
 * If a correct design misses it, wait for the event in `reactions`.
 *
 * `whole-raft`'s scripts choose their servers during the run, so they call `d.assume(text, condition)` instead. All of
 * a script's assumptions must hold in one run. Exempt a design that can't meet one, as in
 * `hasRetried || d.usesPreVote`.
 */
export interface Situation {
  /** A sentence, such as "the write ended before the read began". */
  readonly text: string;
  /** Receives the whole trace of a passing run. */
  readonly isReached: (events: readonly TraceEvent[]) => boolean;
}

/** Everything that determines a run, apart from the seed. */
export interface Scenario {
  readonly name: string;
  /** Stable labels by which the definitions of known learner mistakes refer to this scenario. */
  readonly tags?: readonly string[];
  /** `grade dev check` requires that each correct design reaches each of these in some run. Grading ignores them. */
  readonly situations?: readonly Situation[];
  /** The number of servers, named S1, S2, ... */
  readonly servers: number;
  /** The number of clients, named C1, C2, ... Partitions don't affect them, but their messages may be lost. */
  readonly clients?: number;
  /**
   * The behaviour of each Byzantine server. At most `f` are allowed. Byzantine protocols' checkers ignore these
   * servers. Require progress only with a correct primary, and drop messages only if the protocol retransmits them.
   */
  readonly adversaries?: Adversaries;
  /** The number of Byzantine servers to tolerate. Defaults to floor((servers - 1) / 3). */
  readonly f?: number;
  /** Each server's clock rate, 1 by default. At 1.25, its clock advances 100 ms in 80 ms of virtual time. */
  readonly clockRates?: Readonly<Record<NodeId, number>>;
  /** Persistent fields that servers start with. */
  readonly start?: Readonly<Record<NodeId, StateCopy>>;
  readonly network?: Partial<NetworkOptions>;
  readonly disk?: Partial<DiskOptions>;
  /** How long the state machine takes to execute a command. */
  readonly machine?: Partial<MachineOptions>;
  /**
   * Timers, such as `election`, that only the script can fire until its `free-timers` step. The code may read the
   * clock, as it does for leases. In that case, keep a server silent for longer than an election timeout before you
   * fire another server's timer.
   */
  readonly manualTimers?: readonly string[];
  /** Phase 1: scripted steps. */
  readonly script?: readonly ScriptStep[];
  /** Phase 2: random faults generated from the seed, lasting `forMs`. */
  readonly faults?: FaultProfile & { readonly forMs: Milliseconds };
  readonly workload?: Workload;
  /** Runs during phase 2, beside the random faults and the workload. The phase lasts until both have ended. */
  readonly reactions?: Reactions;
  /** Searches for bugs (`search/search.ts`), after the script and before any random faults. */
  readonly search?: Search;
  /** Phase 3: all faults are healed, and a final command must reach every correct server within this time. */
  readonly settleWithinMs?: Milliseconds;
  /**
   * Also require, within `settleWithinMs`, that every request is answered unless its node has crashed since, and that
   * each client completes a few final operations.
   */
  readonly mustAnswer?: boolean;
  /**
   * Ends the run without a final command: the servers must converge by themselves within `settleWithinMs`. Client nodes
   * are paused when the workload stops, so `mustAnswer` covers only the requests submitted directly to servers.
   */
  readonly idle?: IdleEnding;
  /** Makes the network reliable, and disks and state machines fast, when phase 3 begins. */
  readonly stabilizes?: boolean;
  /** Multiplies the task's limit on messages, for an unusually large run. */
  readonly messageLimitFactor?: number;
}

/** What a protocol's servers must achieve without further requests, once all faults have healed. */
export interface Convergence<State = StateCopy> {
  readonly rule: Rule;
  /**
   * Describes what this server still lacks, or returns undefined if it has caught up. `states` has all correct servers,
   * and `leader` is one of them.
   */
  readonly describeLag: (
    node: NodeId,
    leader: NodeId,
    states: ReadonlyMap<NodeId, State>,
    events: readonly TraceEvent[],
  ) => string | undefined;
}

/** The protocol-specific information that a simulation needs to issue requests, target faults and check liveness. */
export interface ProtocolView {
  /** Returns the leader, given the states of the servers that are up. */
  readonly leader: (states: ReadonlyMap<NodeId, StateCopy>) => NodeId | undefined;
  /**
   * Whether the request has taken permanent effect on this server. `appliedAt` is the index at which it was applied, if
   * known.
   */
  readonly holds: (state: StateCopy, request: unknown, appliedAt: number | undefined) => boolean;
  /** Returns the servers that the final request must reach, or that must converge. Undefined means all correct servers. */
  readonly members?: (states: ReadonlyMap<NodeId, StateCopy>) => readonly NodeId[] | undefined;
  /** Whether an applied entry corresponds to this request. */
  readonly isOf: (entry: unknown, request: unknown) => boolean;
  /** The final request, used to check that the cluster makes progress. */
  readonly lastRequest: unknown;
  /** The final operations that each client must complete. `isSuccess` recognizes a successful response. */
  readonly lastOperations?: readonly unknown[];
  readonly isSuccess?: (answer: unknown) => boolean;
  /** Set if a server may leave a request unanswered, so that `mustAnswer` applies only to client nodes. */
  readonly serversMayIgnoreRequests?: boolean;
  /** Whether the network may duplicate client messages. */
  readonly doublesClients?: boolean;
  /** Explains in one sentence why the final request has not taken effect on this server. */
  readonly explainLack: (node: NodeId, states: ReadonlyMap<NodeId, StateCopy>) => string;
  /** Describes how far a request has progressed through the cluster, or returns undefined if unknown. */
  readonly whereIs?: (
    request: unknown,
    servers: readonly ServerSnapshot<StateCopy>[],
    events: readonly TraceEvent[],
  ) => string | undefined;
  /** Describes the facts that bear on a script's unmet condition, or returns undefined if there are none to add. */
  readonly describeUnmet?: (condition: Condition, servers: readonly ServerSnapshot<StateCopy>[]) => string | undefined;
  /** Describes, in the protocol's terms, a run that was stopped for sending too many messages. */
  readonly describeStorm?: (events: readonly TraceEvent[]) => string | undefined;
  /** States what `holds` requires, for a protocol in which that is not the effect of a new command. */
  readonly progressGoal?: string;
  /** The rule to report if the cluster makes no progress. */
  readonly liveness: Rule;
  /** Required for scenarios that end idle. */
  readonly convergence?: Convergence;
}

/** The current state and disk contents of a running server. */
export interface ServerSnapshot<State, Disk = State> {
  readonly id: NodeId;
  readonly state: State;
  readonly disk: Disk;
}

/**
 * Describes where a request is stuck, by listing the servers that have reached each stage of its processing. `stages`
 * maps a label to its test. With the labels `stored on` and `applied on`, the result might be
 * `entry 3; stored on S1, S2; applied on no server`.
 */
export function describeStages<Server extends Pick<ServerSnapshot<unknown>, 'id'>>(
  subject: string,
  servers: readonly Server[],
  stages: Readonly<Record<string, (server: Server) => boolean>>,
): string {
  const clauses = Object.entries(stages).map(([label, hasReached]) => {
    const ids = servers.filter(hasReached).map(({ id }) => id);
    return `${label} ${ids.join(', ') || 'no server'}`;
  });
  return [subject, ...clauses].join('; ');
}
