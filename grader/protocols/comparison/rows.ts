import { canonicalText, isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { explanation, isClose, metricOf, shown } from './lab/judge-report.ts';
import { readTrace } from './lab/reading.ts';
import { describeMessage, describeReply } from '../../harness/telling/describe.ts';
import type { Message } from '../../harness/node/node.ts';
import type { LabEvent, RunTrace, Sent } from './lab.ts';
import type { Carried } from './replicated-log.ts';
import type { MetricName } from './report.ts';
import type { Row } from '../../harness/suite/row.ts';

interface Named {
  readonly name: string;
  readonly because: string;
}

/** A row in which a trace is measured, and these metrics are counted again. */
export function measureRow({
  name,
  because,
  trace,
  metrics,
}: Named & { readonly trace: RunTrace; readonly metrics: readonly MetricName[] }): Row {
  return {
    name,
    because,
    shown: [
      `    0 ms  roundTripMs is ${trace.roundTripMs}`,
      ...trace.events.map((event) => `${String(event.at).padStart(5)} ms  ${eventText(event)}`),
    ],
    calls: [{ call: 'measure', with: trace }],
    judge: (outcomes) => {
      const measured = outcomes.at(-1)?.result;
      const reading = readTrace(trace);
      for (const metric of metrics) {
        const [stretch = '', field = ''] = metric.split('.');
        const part = isRecord(measured) ? measured[stretch] : undefined;
        const got = isRecord(part) ? part[field] : undefined;
        const right = metricOf(reading, metric);
        if (typeof got !== 'number') return `${metric} is ${canonicalText(got)}, and should be ${shown(right)}`;
        if (isClose(got, right)) continue;
        const why = explanation(metric, [got], [right], [reading]);
        return `${metric} is ${shown(got)}${why && ` (${why})`}, and should be ${shown(right)}`;
      }
      return undefined;
    },
  };
}

/** A row in which the entries of a message are found, in any order. More may be told of each. */
export function entriesRow({
  name,
  because,
  call,
  sent,
  entries,
}: Named & { readonly call: string; readonly sent: Sent; readonly entries: readonly Carried[] }): Row {
  return {
    name,
    because,
    calls: [{ call, with: sent }],
    judge: (outcomes) => {
      const result = outcomes.at(-1)?.result;
      const found = Array.isArray(result)
        ? (result as readonly unknown[]).map((entry) =>
            isRecord(entry) ? { at: entry['at'], stamp: entry['stamp'], command: entry['command'] } : entry,
          )
        : result;
      return Array.isArray(found) && isEqual(sortedTexts(found), sortedTexts(entries))
        ? undefined
        : `it finds ${canonicalText(found)}, where there is ${canonicalText(entries)}`;
    },
  };
}

function sortedTexts(items: readonly unknown[]): readonly string[] {
  return items.map(canonicalText).sort();
}

/** Such as `S1 ──AppendEntries(…)──▶ S2, 150 bytes`. */
function eventText(event: LabEvent): string {
  switch (event.kind) {
    case 'asked':
      return `client asks ${event.node} for entry ${event.entry}${event.commands === 1 ? '' : `, of ${event.commands} commands`}`;
    case 'answered':
      return `${event.node} answers entry ${event.entry}: ${event.ok ? 'ok' : 'not ok'}`;
    case 'sent': {
      const { from, to, message, request, bytes } = event;
      return `${from} ──${request ? describeReply(request, message) : describeMessage(message as Message)}──▶ ${to}, ${bytes} bytes`;
    }
    case 'handled':
      return `${event.node} handles the ${event.what} ${event.name}`;
    case 'elected':
      return `${event.node} leads`;
    case 'deafened':
      return `${event.node} hears nobody any more`;
    case 'crashed':
      return `${event.node} crashes`;
  }
}
