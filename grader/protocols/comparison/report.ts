import type { Faults, RunSpec, Stack, Workload } from './lab.ts';

/** What is to be compared. */
export interface ComparisonOptions {
  /** Servers. */
  readonly n: number;
  readonly workload: Workload;
  readonly faults: Faults;
  readonly seeds: readonly number[];
}

/** Metrics of the stretch in which one leader leads. */
export const steadyMetrics = [
  'messagesPerCommand',
  'bytesPerCommand',
  'heartbeatsPerCommand',
  'roundTripsToCommit',
] as const;
/** Metrics of the stretch from the leader's crash to the first new commit. */
export const changeMetrics = [
  'uncommitted',
  'messages',
  'entriesCarried',
  'entriesInElections',
  'entriesRestamped',
  'electionsTried',
  'msToNewCommit',
] as const;
/** Numbers that only hint at how hard something is to understand. */
export const proxyMetrics = ['messageTypes', 'durableFields', 'handlers'] as const;

export type SteadyMetric = (typeof steadyMetrics)[number];
export type ChangeMetric = (typeof changeMetrics)[number];
export type ProxyMetric = (typeof proxyMetrics)[number];
/** Its name in a report. */
export type MetricName = `steady.${SteadyMetric}` | `change.${ChangeMetric}`;

export const metricNames: readonly MetricName[] = [
  ...steadyMetrics.map((name) => `steady.${name}` as const),
  ...changeMetrics.map((name) => `change.${name}` as const),
];

/** The numbers of one run. */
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

/** What was found of one stack. */
export interface StackReport {
  /** The runs behind the numbers, each with the spec of its trace. They are the same for both stacks except for `stack`, and in the same order. */
  readonly runs: readonly RunSpec[];
  readonly metrics: Readonly<Record<MetricName, Figure>>;
  /** Proxies of understandability, over all of the runs together. */
  readonly proxies: Readonly<Record<ProxyMetric, number>>;
}

/** How Raft's numbers compare with Multi-Paxos's, run by run. */
export type Relation =
  /** Below it in every run. */
  | 'less'
  /** Above it in every run. */
  | 'more'
  /** The same in every run. */
  | 'same'
  /** None of these: it depends on the run. */
  | 'mixed';

/** A sentence about the two, with the metric that it follows from. */
export interface Claim {
  readonly metric: MetricName | `proxies.${ProxyMetric}`;
  readonly raftIs: Relation;
  readonly text: string;
  /** True if the metric is a proxy, otherwise false. */
  readonly isProxy: boolean;
}

export interface Report {
  readonly stacks: Readonly<Record<Stack, StackReport>>;
  /** At least one about a steady metric and one about a change metric, and at most one about each metric. */
  readonly claims: readonly Claim[];
}
