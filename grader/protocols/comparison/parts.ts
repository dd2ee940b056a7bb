import type { Eventually } from '../../harness/node/eventually.ts';
import type { Lab, RunTrace } from './lab.ts';
import type { ReplicatedLog } from './replicated-log.ts';
import type { ComparisonOptions, Measures, Report } from './report.ts';

/** The exports of a solution to task 15, which measures and compares Raft and Multi-Paxos clusters. */
export interface ComparisonPart {
  /** Classifies Raft's messages; `multiPaxos` does the same for Multi-Paxos. */
  readonly raft: ReplicatedLog;
  readonly multiPaxos: ReplicatedLog;
  /** Computes the metrics of one run. */
  measure(trace: RunTrace): Measures;
  /** Simulates both protocols through `lab` and reports how they compare. */
  runComparison(options: ComparisonOptions, lab: Lab): Eventually<Report>;
}
