import { countProxies } from '../helpers/benchmark.ts';
import { stacks, type Stack } from '../lab.ts';
import { metricNames, proxyMetrics, type Figure, type MetricName, type Report } from '../report.ts';
import { specKey, type CompletedRuns } from './parse-trace.ts';
import { formatMetric, meanOf, medianOf, spreadOf } from './numbers.ts';
import { metricOf } from './recount.ts';
import { stackNames } from './stacks.ts';

/**
 * Formats a submitted comparison of Raft and Multi-Paxos as a table, with the grader's own measurement (the "recount")
 * next to each figure. The report's claims follow the table.
 */
export function reportLines({ stacks: byStack, claims }: Report, completedRuns: CompletedRuns): readonly string[] {
  const rows = [
    ['', ...stacks.flatMap((stack) => [stackNames[stack], 'recount'])],
    ...metricNames.map((name) => [
      name,
      ...stacks.flatMap((stack) => [
        figureText(byStack[stack].metrics[name]),
        recountText(byStack[stack], name, completedRuns),
      ]),
    ]),
    ...proxyMetrics.map((name) => [
      `proxies.${name}`,
      ...stacks.flatMap((stack) => [
        formatMetric(byStack[stack].proxies[name]),
        proxyText(byStack[stack], name, completedRuns),
      ]),
    ]),
  ];
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => (row[column] ?? '').length)));
  const lines = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd((widths[column] ?? 0) + 2))
      .join('')
      .trimEnd(),
  );
  return [
    ...lines,
    ...claims.map(
      ({ metric, raftIs, text, isProxy }) =>
        `claim${isProxy ? ' (proxy)' : ''}: ${text} [${metric}: Raft is ${raftIs}]`,
    ),
  ];
}

function figureText({
  by,
  value,
  samples,
  spread = spreadOf(samples),
}: Pick<Figure, 'by' | 'value' | 'samples' | 'spread'>): string {
  return `${by} ${formatMetric(value)} (${spread.map(formatMetric).join(' to ')})`;
}

type StackSection = Report['stacks'][Stack];

/** Formats the grader's own figure, using the same statistic (mean or median) as the report. */
function recountText({ runs, metrics }: StackSection, name: MetricName, completedRuns: CompletedRuns): string {
  const samples = runs.flatMap((run) => {
    const parsed = completedRuns.get(specKey(run));
    return parsed ? [metricOf(parsed, name)] : [];
  });
  const { by } = metrics[name];
  const value = by === 'mean' ? meanOf(samples) : medianOf(samples);
  return figureText({ by, value, samples });
}

/** Formats the grader's value for a proxy metric, an indirect measure of understandability. */
function proxyText({ runs }: StackSection, name: (typeof proxyMetrics)[number], completedRuns: CompletedRuns): string {
  return formatMetric(countProxies(runs.flatMap((run) => completedRuns.get(specKey(run))?.trace ?? []))[name]);
}
