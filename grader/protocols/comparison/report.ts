import type { Faults, RunSpec, Stack, Workload } from './lab.ts';

/** The conditions under which to compare the two stacks, Raft and Multi-Paxos. */
export interface ComparisonOptions {
  /** Number of servers. */
  readonly n: number;
  readonly workload: Workload;
  readonly faults: Faults;
  readonly seeds: readonly number[];
}

/** Metrics of the steady phase, before the leader fails. */
export const steadyMetrics = [
  'messagesPerCommand',
  'bytesPerCommand',
  'heartbeatsPerCommand',
  'roundTripsToCommit',
] as const;
/** Metrics of the leader change, from the crash to the first new commit. */
export const changeMetrics = [
  'uncommitted',
  'messages',
  'entriesCarried',
  'entriesInElections',
  'entriesRestamped',
  'electionsTried',
  'msToNewCommit',
] as const;
/** Indirect measures of how hard a protocol is to understand. */
export const proxyMetrics = ['messageTypes', 'durableFields', 'handlers'] as const;

export type SteadyMetric = (typeof steadyMetrics)[number];
export type ChangeMetric = (typeof changeMetrics)[number];
export type ProxyMetric = (typeof proxyMetrics)[number];
/** A metric's key in a report. */
export type MetricName = `steady.${SteadyMetric}` | `change.${ChangeMetric}`;

export const metricNames: readonly MetricName[] = [
  ...steadyMetrics.map((name) => `steady.${name}` as const),
  ...changeMetrics.map((name) => `change.${name}` as const),
];

/** The metrics of one run. */
export interface Measures {
  readonly steady: Readonly<Record<SteadyMetric, number>>;
  readonly change: Readonly<Record<ChangeMetric, number>>;
}

/** One metric of one stack over all its runs. */
export interface Figure {
  /** One for each run, in the order of `runs`. */
  readonly samples: readonly number[];
  readonly by: 'mean' | 'median';
  /** The samples' mean or median. */
  readonly value: number;
  /** The least and the greatest sample. Required with a mean, optional with a median. */
  readonly spread?: readonly [least: number, greatest: number];
}

/** The results for one stack. */
export interface StackReport {
  /** The spec of each measured run. Both stacks list the same specs, apart from `stack`, in the same order. */
  readonly runs: readonly RunSpec[];
  readonly metrics: Readonly<Record<MetricName, Figure>>;
  /** The values of `proxyMetrics`, over all of the runs together. */
  readonly proxies: Readonly<Record<ProxyMetric, number>>;
}

/** How Raft's numbers compare with Multi-Paxos's, run by run. */
export type Relation =
  /** Raft's number is lower in every run. */
  | 'less'
  /** Raft's number is higher in every run. */
  | 'more'
  /** The numbers are equal in every run. */
  | 'same'
  /** The result varies between runs. */
  | 'mixed';

/** A statement that compares the stacks, with the metric that supports it. */
export interface Claim {
  readonly metric: MetricName | `proxies.${ProxyMetric}`;
  readonly raftIs: Relation;
  readonly text: string;
  /** True if the metric is one of `proxyMetrics`, otherwise false. */
  readonly isProxy: boolean;
}

export interface Report {
  readonly stacks: Readonly<Record<Stack, StackReport>>;
  /** At least one about a steady metric and one about a change metric, and at most one about each metric. */
  readonly claims: readonly Claim[];
}
