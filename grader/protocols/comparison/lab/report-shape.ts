import { canonicalText, isRecord } from '../../../harness/kernel/plain.ts';
import { stacks } from '../lab.ts';
import { metricNames, proxyMetrics, type Relation } from '../report.ts';
import type { CheckResult } from '../../../harness/suite/problem.ts';

/**
 * Validates the structure of a submitted report that compares Raft with Multi-Paxos. Describes the first way in which
 * it doesn't match the `Report` type, or returns undefined.
 */
export function findShapeError(report: unknown): CheckResult {
  if (!isRecord(report)) return 'the report is not an object';
  const { stacks: byStack, claims } = report;
  if (!isRecord(byStack)) return 'report.stacks is not an object';
  for (const stack of stacks) {
    const error = findStackError(byStack[stack], `report.stacks['${stack}']`);
    if (error !== undefined) return error;
  }
  if (!Array.isArray(claims)) return 'report.claims is not a list';
  return (claims as readonly unknown[])
    .map((claim, i) => findClaimError(claim, `report.claims[${i}]`))
    .find((error) => error !== undefined);
}

function findStackError(value: unknown, path: string): CheckResult {
  if (!isRecord(value)) return `${path} is not an object`;
  const { runs, metrics, proxies } = value;
  if (!Array.isArray(runs) || runs.length === 0 || !runs.every(isRecord))
    return { kind: 'no-runs', message: `${path}.runs is not a non-empty list` };
  if (!isRecord(metrics)) return `${path}.metrics is not an object`;
  for (const name of metricNames) {
    const error = findFigureError(metrics[name], `${path}.metrics['${name}']`);
    if (error !== undefined) return error;
  }
  if (!isRecord(proxies)) return `${path}.proxies is not an object`;
  const missing = proxyMetrics.find((name) => typeof proxies[name] !== 'number');
  return missing && `${path}.proxies.${missing} is not a number`;
}

const areNumbers = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'number' && Number.isFinite(item));

function findFigureError(value: unknown, path: string): string | undefined {
  if (!isRecord(value)) return `${path} is missing`;
  const { samples, by, value: average, spread } = value;
  if (!areNumbers(samples) || samples.length === 0) return `${path}.samples is not a list of numbers`;
  if (by !== 'mean' && by !== 'median') return `${path}.by is neither 'mean' nor 'median'`;
  if (!areNumbers([average])) return `${path}.value is not a number`;
  return spread === undefined || (areNumbers(spread) && spread.length === 2)
    ? undefined
    : `${path}.spread is not a pair of numbers`;
}

const relations: readonly unknown[] = ['less', 'more', 'same', 'mixed'] satisfies readonly Relation[];

function findClaimError(value: unknown, path: string): string | undefined {
  if (!isRecord(value)) return `${path} is not an object`;
  const { metric, raftIs, text, isProxy } = value;
  const isKnown =
    metricNames.some((name) => name === metric) || proxyMetrics.some((name) => `proxies.${name}` === metric);
  if (!isKnown) return `${path}.metric is not one of the report’s metrics: ${canonicalText(metric)}`;
  if (!relations.includes(raftIs)) return `${path}.raftIs must be 'less', 'more', 'same' or 'mixed'`;
  if (typeof text !== 'string' || text.trim() === '') return `${path}.text must be a non-empty string`;
  return typeof isProxy === 'boolean' ? undefined : `${path}.isProxy is neither true nor false`;
}
