import { canonicalText, isRecord } from '../../../harness/kernel/plain.ts';
import { stacks } from '../lab.ts';
import { metricNames, proxyMetrics, type Relation } from '../report.ts';
import { plainProblem, type Problem } from '../../../harness/suite/problem.ts';
import { wrong, type PathKey } from '../../../harness/trace/wrong-fact.ts';

/**
 * Validates the structure of a submitted report that compares Raft with Multi-Paxos. Describes the first way in which
 * it doesn't match the `Report` type, or returns undefined.
 */
export function findShapeError(report: unknown): Problem | undefined {
  if (!isRecord(report)) return plainProblem('the report is not an object', wrong.result());
  const { stacks: byStack, claims } = report;
  if (!isRecord(byStack)) return plainProblem('report.stacks is not an object', wrong.result('stacks'));
  for (const stack of stacks) {
    const error = findStackError(byStack[stack], `report.stacks['${stack}']`, ['stacks', stack]);
    if (error !== undefined) return error;
  }
  if (!Array.isArray(claims)) return plainProblem('report.claims is not a list', wrong.result('claims'));
  return (claims as readonly unknown[])
    .map((claim, i) => findClaimError(claim, `report.claims[${i}]`, ['claims', i]))
    .find((error) => error !== undefined);
}

function findStackError(value: unknown, path: string, keys: readonly PathKey[]): Problem | undefined {
  if (!isRecord(value)) return plainProblem(`${path} is not an object`, wrong.result(...keys));
  const { runs, metrics, proxies } = value;
  if (!Array.isArray(runs) || runs.length === 0 || !runs.every(isRecord))
    return { kind: 'no-runs', message: `${path}.runs is not a non-empty list`, wrong: wrong.result(...keys, 'runs') };
  if (!isRecord(metrics)) return plainProblem(`${path}.metrics is not an object`, wrong.result(...keys, 'metrics'));
  for (const name of metricNames) {
    const error = findFigureError(metrics[name], `${path}.metrics['${name}']`, [...keys, 'metrics', name]);
    if (error !== undefined) return error;
  }
  if (!isRecord(proxies)) return plainProblem(`${path}.proxies is not an object`, wrong.result(...keys, 'proxies'));
  const missing = proxyMetrics.find((name) => typeof proxies[name] !== 'number');
  return (
    missing && plainProblem(`${path}.proxies.${missing} is not a number`, wrong.result(...keys, 'proxies', missing))
  );
}

const areNumbers = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'number' && Number.isFinite(item));

function findFigureError(value: unknown, path: string, keys: readonly PathKey[]): Problem | undefined {
  if (!isRecord(value)) return plainProblem(`${path} is missing`, wrong.result(...keys));
  const { samples, by, value: average, spread } = value;
  if (!areNumbers(samples) || samples.length === 0)
    return plainProblem(`${path}.samples is not a list of numbers`, wrong.result(...keys, 'samples'));
  if (by !== 'mean' && by !== 'median')
    return plainProblem(`${path}.by is neither 'mean' nor 'median'`, wrong.result(...keys, 'by'));
  if (!areNumbers([average])) return plainProblem(`${path}.value is not a number`, wrong.result(...keys, 'value'));
  return spread === undefined || (areNumbers(spread) && spread.length === 2)
    ? undefined
    : plainProblem(`${path}.spread is not a pair of numbers`, wrong.result(...keys, 'spread'));
}

const relations: readonly unknown[] = ['less', 'more', 'same', 'mixed'] satisfies readonly Relation[];

function findClaimError(value: unknown, path: string, keys: readonly PathKey[]): Problem | undefined {
  if (!isRecord(value)) return plainProblem(`${path} is not an object`, wrong.result(...keys));
  const { metric, raftIs, text, isProxy } = value;
  const isKnown =
    metricNames.some((name) => name === metric) || proxyMetrics.some((name) => `proxies.${name}` === metric);
  if (!isKnown)
    return plainProblem(
      `${path}.metric is not one of the report's metrics: ${canonicalText(metric)}`,
      wrong.result(...keys, 'metric'),
    );
  if (!relations.includes(raftIs))
    return plainProblem(`${path}.raftIs must be 'less', 'more', 'same' or 'mixed'`, wrong.result(...keys, 'raftIs'));
  if (typeof text !== 'string' || text.trim() === '')
    return plainProblem(`${path}.text must be a non-empty string`, wrong.result(...keys, 'text'));
  return typeof isProxy === 'boolean'
    ? undefined
    : plainProblem(`${path}.isProxy is neither true nor false`, wrong.result(...keys, 'isProxy'));
}
