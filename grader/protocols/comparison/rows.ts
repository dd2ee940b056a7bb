import { canonicalText, isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { errorsProducing } from './lab/counting-errors.ts';
import { formatMetric, isClose } from './lab/numbers.ts';
import { metricOf } from './lab/recount.ts';
import { parseLabTrace } from './lab/parse-trace.ts';
import { traceLines, traceLinesFor } from './lab/trace-lines.ts';
import type { RunTrace, Sent } from './lab.ts';
import type { Carried } from './replicated-log.ts';
import type { MetricName } from './report.ts';
import type { Row } from '../../harness/suite/row.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

interface RowDescription {
  readonly name: string;
  /** The explanation shown if the test case fails. */
  readonly because: string;
}

/**
 * Builds a table-test row that calls the submission's `measure` on a trace and checks the given metrics against the
 * grader's values.
 */
export function measureRow({
  name,
  because,
  trace,
  metrics,
}: RowDescription & { readonly trace: RunTrace; readonly metrics: readonly MetricName[] }): Row {
  const parsed = parseLabTrace(trace);
  return {
    name,
    because,
    shown: traceLines(parsed),
    calls: [{ call: 'measure', with: trace }],
    check: (outcomes) => {
      const measured = outcomes.at(-1)?.result;
      for (const metric of metrics) {
        const [phase = '', field = ''] = metric.split('.');
        const phaseMetrics = isRecord(measured) ? measured[phase] : undefined;
        const got = isRecord(phaseMetrics) ? phaseMetrics[field] : undefined;
        const expected = metricOf(parsed, metric);
        if (typeof got !== 'number')
          return {
            kind: 'metric-not-a-number',
            message: `${metric} is ${canonicalText(got)}, but it should be ${formatMetric(expected)}`,
            shown: traceLinesFor(metric, parsed),
            wrong: wrong.result(phase, field),
          };
        if (!isClose(got, expected))
          return {
            kind: 'wrong-metric',
            message: `${metric} is ${formatMetric(got)}, but it should be ${formatMetric(expected)}`,
            shown: traceLinesFor(metric, parsed),
            details: {
              metric,
              isTooLow: got < expected,
              reported: got,
              correct: expected,
              stack: trace.spec.stack,
              countingErrors: errorsProducing(got, metric, parsed),
            },
            wrong: wrong.result(phase, field),
          };
      }
      return undefined;
    },
  };
}

/**
 * Builds a row that checks the log entries that the function named `call` extracts from a message, ignoring order and
 * extra fields.
 */
export function entriesRow({
  name,
  because,
  call,
  sent,
  entries,
}: RowDescription & { readonly call: string; readonly sent: Sent; readonly entries: readonly Carried[] }): Row {
  return {
    name,
    because,
    calls: [{ call, with: sent }],
    check: (outcomes) => {
      const result = outcomes.at(-1)?.result;
      const found = Array.isArray(result)
        ? (result as readonly unknown[]).map((entry) =>
            isRecord(entry) ? { at: entry['at'], stamp: entry['stamp'], command: entry['command'] } : entry,
          )
        : result;
      return Array.isArray(found) && isEqual(sortedTexts(found), sortedTexts(entries))
        ? undefined
        : `it returned ${canonicalText(found)}; expected ${canonicalText(entries)}`;
    },
  };
}

function sortedTexts(items: readonly unknown[]): readonly string[] {
  return items.map(canonicalText).sort();
}
