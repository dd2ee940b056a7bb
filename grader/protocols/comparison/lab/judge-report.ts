import { stacks } from '../lab.ts';
import type { ComparisonOptions, Report } from '../report.ts';
import { checkClaims } from './check-claims.ts';
import { checkFigures, checkProxies, checkSamples } from './check-figures.ts';
import { checkRuns } from './check-runs.ts';
import type { CompletedRuns } from './parse-trace.ts';
import type { Problem } from './report-problem.ts';

/**
 * Returns every problem in a submitted report that compares the two stacks, Raft and Multi-Paxos. The report must have
 * passed `findShapeError`.
 */
export function findReportProblems(
  report: Report,
  options: ComparisonOptions,
  completedRuns: CompletedRuns,
): readonly Problem[] {
  return [
    ...checkRuns(report, options, completedRuns),
    ...stacks.flatMap((stack) => checkSamples(report, stack, completedRuns)),
    ...checkFigures(report),
    ...stacks.flatMap((stack) => checkProxies(report, stack, completedRuns)),
    ...checkClaims(report),
  ];
}
