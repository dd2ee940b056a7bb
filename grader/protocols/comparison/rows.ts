import { canonicalText, isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { errorsProducing } from './lab/counting-errors.ts';
import { formatMetric, isClose } from './lab/numbers.ts';
import { metricOf } from './lab/recount.ts';
import { parseLabTrace } from './lab/parse-trace.ts';
import { describeMessage, describeReply } from '../../harness/transcript/describe.ts';
import type { Message } from '../../harness/node/node.ts';
import type { LabEvent, RunTrace, Sent } from './lab.ts';
import type { Carried } from './replicated-log.ts';
import type { MetricName } from './report.ts';
import { withJudge } from '../../harness/suite/mismatch.ts';
import type { Row } from '../../harness/suite/row.ts';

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
  return withJudge({
    name,
    because,
    shown: [
      `    0 ms  roundTripMs is ${trace.roundTripMs}`,
      ...trace.events.map((event) => `${String(event.at).padStart(5)} ms  ${eventText(event)}`),
    ],
    calls: [{ call: 'measure', with: trace }],
    check: (outcomes) => {
      const measured = outcomes.at(-1)?.result;
      const parsed = parseLabTrace(trace);
      for (const metric of metrics) {
        const [phase = '', field = ''] = metric.split('.');
        const phaseMetrics = isRecord(measured) ? measured[phase] : undefined;
        const got = isRecord(phaseMetrics) ? phaseMetrics[field] : undefined;
        const expected = metricOf(parsed, metric);
        if (typeof got !== 'number') return `${metric} is ${canonicalText(got)}; expected ${formatMetric(expected)}`;
        if (!isClose(got, expected))
          return {
            kind: 'wrong-metric',
            message: `${metric} is ${formatMetric(got)}; expected ${formatMetric(expected)}`,
            details: {
              metric,
              isTooLow: got < expected,
              reported: got,
              correct: expected,
              stack: trace.spec.stack,
              countingErrors: errorsProducing(got, metric, parsed),
            },
          };
      }
      return undefined;
    },
  });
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
  return withJudge({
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
  });
}

function sortedTexts(items: readonly unknown[]): readonly string[] {
  return items.map(canonicalText).sort();
}

/** Formats an event, such as `S1 ──AppendEntries(…)──▶ S2, 150 bytes`. */
function eventText(event: LabEvent): string {
  switch (event.kind) {
    case 'asked':
      return `client submits entry ${event.entry}${event.commands === 1 ? '' : ` (${event.commands} commands)`} to ${event.node}`;
    case 'answered':
      return `${event.node} replies for entry ${event.entry}: ${event.ok ? 'ok' : 'not ok'}`;
    case 'sent': {
      const { from, to, message, request, bytes } = event;
      return `${from} ──${request ? describeReply(request, message) : describeMessage(message as Message)}──▶ ${to}, ${bytes} bytes`;
    }
    case 'handled':
      return `${event.node} handles the ${event.what} ${event.name}`;
    case 'elected':
      return `${event.node} becomes leader`;
    case 'deafened':
      return `${event.node} stops receiving messages`;
    case 'crashed':
      return `${event.node} crashes`;
  }
}
