import type { Message } from '../../../harness/node/node.ts';
import { describeMessage, describeReply } from '../../../explain/transcript/describe.ts';
import type { ShownLine } from '../../../harness/suite/problem.ts';
import { sumBy } from '../helpers/counting.ts';
import type { EventRange } from '../helpers/locate-phases.ts';
import type { LabEvent, Sent } from '../lab.ts';
import type { MetricName } from '../report.ts';
import type { ParsedMessage, ParsedTrace } from './parse-trace.ts';

/** Outlines a whole run, with one line for similar consecutive messages. */
export function traceLines(parsed: ParsedTrace): readonly ShownLine[] {
  return linesWithin({ from: 0, to: Infinity }, 'change.messages', parsed);
}

/** Lists what one metric depends on. */
export function traceLinesFor(metric: MetricName, parsed: ParsedTrace): readonly ShownLine[] {
  const { events, roundTripMs } = parsed.trace;
  const range = rangeOf(metric, parsed);
  return [
    ...(metric === 'steady.roundTripsToCommit' ? [`roundTripMs is ${roundTripMs}`] : []),
    ...(range.from > 0 ? ["(earlier events don't count)"] : []),
    ...linesWithin(range, metric, parsed),
    ...(range.to < events.length ? ["(later events don't count)"] : []),
  ];
}

/** Returns the events that a metric reads, including the one that ends its phase. */
function rangeOf(metric: MetricName, { steady, change }: ParsedTrace): EventRange {
  if (metric.startsWith('steady.')) return { from: steady.from, to: steady.to + 1 };
  if (metric === 'change.uncommitted') return { from: 0, to: change.from + 1 };
  return metric === 'change.entriesRestamped' ? { from: 0, to: change.to } : change;
}

function linesWithin(
  { from, to }: EventRange,
  metric: MetricName,
  { trace, messages }: ParsedTrace,
): readonly ShownLine[] {
  const lines: ShownLine[] = [];
  const isShown = ({ kind }: LabEvent): boolean =>
    metric === 'change.entriesRestamped' ? kind === 'crashed' || kind === 'elected' : kind !== 'handled';
  const byIndex = new Map(messages.map((message) => [message.index, message]));
  let group: ParsedMessage[] = [];
  for (const [i, event] of [...trace.events.entries()].slice(from, to)) {
    const [message, next] = [byIndex.get(i), byIndex.get(i + 1)];
    if (!message) {
      if (isShown(event)) lines.push({ at: event.at, text: eventText(event) });
      continue;
    }
    group.push(message);
    if (next?.kind === message.kind && next.sent.at === event.at) continue;
    lines.push(...describeGroup(metric, group).map((text) => ({ at: event.at, text })));
    group = [];
  }
  return lines;
}

/** Describes messages of one kind by what the metric reads from them. */
function describeGroup(metric: MetricName, group: readonly ParsedMessage[]): readonly string[] {
  const count = `${group.length} ${group[0]?.kind} ${group.length === 1 ? 'message' : 'messages'}`;
  const entries = sumBy(group, ({ carried }) => carried.length);
  const replies = group.filter(({ sent }) => sent.request).length;
  switch (metric) {
    case 'steady.roundTripsToCommit':
    case 'change.uncommitted':
    case 'change.msToNewCommit':
      return [];
    case 'steady.messagesPerCommand':
    case 'steady.heartbeatsPerCommand':
    case 'change.messages':
      return [replies === 0 ? count : `${count}, including ${replies} ${replies === 1 ? 'reply' : 'replies'}`];
    case 'steady.bytesPerCommand':
      return [`${count}, ${sumBy(group, ({ sent }) => sent.bytes)} bytes in total`];
    case 'change.entriesCarried':
    case 'change.entriesInElections':
      return [`${count}, ${entries} ${entries === 1 ? 'entry' : 'entries'} in total`];
    case 'change.electionsTried':
      return group.filter(({ kind, sent }) => kind === 'election' && !sent.request).map(({ sent }) => eventText(sent));
    case 'change.entriesRestamped':
      return [...new Set(group.filter(({ carried }) => carried.length > 0).map(entriesText))];
  }
}

/** Leaves out the other fields of an AppendEntries. The messages of Multi-Paxos have few. */
function entriesText({ sent, carried }: ParsedMessage): string {
  if ((sent.message as Message).type !== 'AppendEntries') return messageText(sent);
  return `${sent.from} sends index ${carried.map(({ at, stamp }) => `${at} (term ${stamp as number})`).join(', ')}`;
}

/** Formats an event, such as `S1 ──AppendEntries(…)──▶ S2, 150 bytes`. */
function eventText(event: LabEvent): string {
  switch (event.kind) {
    case 'asked':
      return `client submits entry ${event.entry}${event.commands === 1 ? '' : ` (${event.commands} commands)`} to ${event.node}`;
    case 'answered':
      return `${event.node} replies for entry ${event.entry}: ${event.ok ? 'ok' : 'not ok'}`;
    case 'sent': {
      const { from, to, bytes } = event;
      return `${from} ──${messageText(event)}──▶ ${to}, ${bytes} bytes`;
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

function messageText({ message, request }: Sent): string {
  return request ? describeReply(request, message) : describeMessage(message as Message);
}
