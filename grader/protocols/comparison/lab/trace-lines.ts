import type { Message } from '../../../harness/node/node.ts';
import { describeMessage, describeReply } from '../../../harness/transcript/describe.ts';
import type { LabEvent, RunTrace, Sent } from '../lab.ts';
import type { MetricName } from '../report.ts';
import type { ParsedMessage, ParsedTrace } from './parse-trace.ts';
import { sumOver } from './recount.ts';

/** Lists every event of a trace. */
export function traceLines({ roundTripMs, events }: RunTrace): readonly string[] {
  return [timed(0, `roundTripMs is ${roundTripMs}`), ...events.map((event) => timed(event.at, eventText(event)))];
}

/**
 * Lists what one metric depends on, with one line for similar consecutive messages. Events outside the metric's phase
 * remain, because counting them is a common mistake.
 */
export function traceLinesFor(metric: MetricName, { trace, messages }: ParsedTrace): readonly string[] {
  const lines = metric === 'steady.roundTripsToCommit' ? [timed(0, `roundTripMs is ${trace.roundTripMs}`)] : [];
  const byIndex = new Map(messages.map((message) => [message.index, message]));
  let group: ParsedMessage[] = [];
  for (const [i, event] of trace.events.entries()) {
    const [message, next] = [byIndex.get(i), byIndex.get(i + 1)];
    if (!message) {
      if (event.kind !== 'handled') lines.push(timed(event.at, eventText(event)));
      continue;
    }
    group.push(message);
    if (next?.kind === message.kind && next.sent.at === event.at) continue;
    lines.push(...describeGroup(metric, group).map((text) => timed(event.at, text)));
    group = [];
  }
  return lines;
}

/** Describes messages of one kind by what the metric reads from them. */
function describeGroup(metric: MetricName, group: readonly ParsedMessage[]): readonly string[] {
  const count = `${group.length} ${group[0]?.kind} ${group.length === 1 ? 'message' : 'messages'}`;
  const entries = sumOver(group, ({ carried }) => carried.length);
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
      return [`${count}, ${sumOver(group, ({ sent }) => sent.bytes)} bytes in total`];
    case 'change.entriesCarried':
    case 'change.entriesInElections':
      return [`${count}, ${entries} ${entries === 1 ? 'entry' : 'entries'} in total`];
    case 'change.electionsTried':
      return group.filter(({ kind, sent }) => kind === 'election' && !sent.request).map(({ sent }) => eventText(sent));
    case 'change.entriesRestamped':
      return [...new Set(group.filter(({ carried }) => carried.length > 0).map(({ sent }) => messageText(sent)))];
  }
}

function timed(at: number, text: string): string {
  return `${String(at).padStart(5)} ms  ${text}`;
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
