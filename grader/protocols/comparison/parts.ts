import type { Eventually } from '../../harness/node/eventually.ts';
import type { Lab, RunTrace } from './lab.ts';
import type { ReplicatedLog } from './replicated-log.ts';
import type { ComparisonOptions, Measures, Report } from './report.ts';

/** Task 15: measures clusters instead of running inside a node. */
export interface ComparisonPart {
  readonly raft: ReplicatedLog;
  readonly multiPaxos: ReplicatedLog;
  /** Computes the metrics of one run. */
  measure(trace: RunTrace): Measures;
  runComparison(options: ComparisonOptions, lab: Lab): Eventually<Report>;
}
