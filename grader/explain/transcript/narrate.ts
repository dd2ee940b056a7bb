import { isClient } from '../../harness/node/node.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import { formatChange } from '../../harness/protocol/state-change.ts';
import { inlineValue, valueText } from '../../harness/protocol/value-text.ts';
import type { EmittedEffect, TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { changesOf, describeAdversaries, descriptionOf } from './describe-event.ts';
import {
  describeApplied,
  describeClientReply,
  describeDecisionByProtocol,
  describeOutcome,
  describeRequest,
} from './describe.ts';
import { logLines, type EventLog, type LoggedEvent } from './event-log.ts';

/** Returns the lines that describe an event in a summary; none if it is insignificant. */
export function narrate(event: TraceEvent): readonly string[] {
  return logLines(entriesOf(event));
}

function entriesOf(event: TraceEvent): EventLog {
  if (event.kind === 'step') return entriesOfStep(event);
  if (event.kind === 'begin') return describeAdversaries(event).map(toEntry);
  if (event.kind === 'leave') return narrateEffect(event.node, event.departure).map(toEntry);
  // A cut link is reported when it is cut, and a duplicate when it arrives.
  const isReportedElsewhere = event.kind === 'network' && (event.what === 'cut' || event.what === 'doubled');
  if (event.kind === 'written' || isReportedElsewhere) return [];
  return [{ text: descriptionOf(event).headline, ...(event.kind === 'note' && { isRemark: true }) }];
}

function entriesOfStep(step: StepEvent): EventLog {
  const { node, event } = step;
  const { headline, label = '', changes = [], prints = [] } = descriptionOf(step);
  const isSilent =
    event.kind === 'start' || event.kind === 'durable' || (event.kind === 'timer' && event.name === 'heartbeat');
  if (isSilent && changes.length + prints.length === 0) return [];
  return [
    {
      ...(!isSilent && { text: event.kind === 'client' && isClient(node) ? `${node} begins: ${label}` : headline }),
      ...(changes.length > 0 && { changes: changes.map((change) => formatChange(node, change)) }),
      ...(prints.length > 0 && { prints }),
    },
  ];
}

function toEntry(text: string): LoggedEvent {
  return { text };
}

/**
 * Describes an emitted effect (the `departure` of a `leave` event). Omits messages to servers, which are reported on
 * arrival.
 */
function narrateEffect(node: string, effect: EmittedEffect): string[] {
  if (effect.kind === 'answer' && isClient(node))
    return [
      `${node}: ${describeRequest(effect.request)}: ${describeOutcome(effect.reply) ?? inlineValue(effect.reply)}`,
    ];
  if (effect.kind === 'answer')
    return [`${node} ──${describeClientReply(effect.reply)}──▶ client, for ${describeRequest(effect.request)}`];
  if (effect.kind === 'decide')
    return [
      `${node} ${describeDecisionByProtocol(effect.value) ?? `learns the chosen value: ${valueText(effect.value)}`}`,
    ];
  if (effect.kind === 'apply') return [`${node} ${describeApplied(effect)}`];
  return [];
}

/** A summary shows about `DETAILED_LINES` lines of a run's end, preceded by up to `TURNING_POINTS` earlier events. */
const DETAILED_LINES = 22;
const TURNING_POINTS = 16;
/** How many printed lines of each event are shown. */
const PRINTED_LINES = 8;

/** Summarizes a failing run: first its turning points, then every significant event near the end. */
export function summarizeRun(events: readonly TraceEvent[], detailedLines = DETAILED_LINES): EventLog {
  const detailed: EventLog[] = [];
  let lines = 0;
  let i = events.length - 1;
  const endsWithApplyOrClientReply = isApplyOrClientReply(events[i]);
  for (; i >= 0 && lines < detailedLines; i--) {
    const event = events[i] as TraceEvent;
    // Skip events that changed nothing, such as heartbeats, but always show the last event.
    const isQuiet =
      isIdle(event) || (event.kind === 'leave' && !endsWithApplyOrClientReply && !isSuccess(event.departure));
    const entries = isQuiet && i < events.length - 1 ? [] : logEvent(events, event);
    detailed.push(entries);
    // Prints must not push events out of the summary.
    lines += logLines(entries).length - (event.kind === 'step' ? Math.min(event.output.length, PRINTED_LINES + 1) : 0);
  }
  const earlier = events.slice(0, i + 1).filter(isTurningPoint);
  const skipped: EventLog = earlier.length > TURNING_POINTS ? [{ gap: { before: 'first' } }] : [];
  const points = earlier.slice(-TURNING_POINTS).flatMap((event) => logEvent(events, event));
  const gap: EventLog = i >= 0 ? [{ gap: { before: 'last' } }] : [];
  return [...skipped, ...points, ...gap, ...detailed.reverse().flat()];
}

function isIdle(event: TraceEvent): boolean {
  if (event.kind !== 'step' || event.output.length > 0) return false;
  const omitsMinorChanges = adapterOf(event.before).rawChanges !== undefined;
  return (omitsMinorChanges ? changesOf(event) : event.changed).length === 0;
}

/** If a run ends with an apply or a client reply, the summary shows the preceding ones too. */
function isApplyOrClientReply(event: TraceEvent | undefined): boolean {
  return event?.kind === 'leave' && (event.departure.kind === 'apply' || event.departure.kind === 'answer');
}

function isSuccess(effect: EmittedEffect): boolean {
  if (effect.kind !== 'answer') return false;
  return (effect.reply as { readonly ok?: unknown } | null)?.ok === true || describeOutcome(effect.reply) !== undefined;
}

/** How many state changes, subsequent idle steps and earlier turning points `summarizeStall` shows. */
const LAST_CHANGES = 8;
const LAST_IDLE = 2;
const EARLIER_POINTS = 6;

/**
 * Summarizes a run that made no progress: the earlier turning points, the last changes involving `nodes`, and their
 * latest idle steps.
 */
export function summarizeStall(events: readonly TraceEvent[], nodes: readonly string[]): EventLog {
  const involved = events.filter(
    (event) => event.kind !== 'leave' && event.kind !== 'written' && involves(event, nodes),
  );
  const isNarrated = (event: TraceEvent): boolean => entriesOf(event).length > 0;
  const isEventful = (event: TraceEvent): boolean =>
    event.kind === 'step' ? changesOf(event).length > 0 : isNarrated(event);
  const eventful = takeLast(involved, LAST_CHANGES, isEventful);
  const afterwards = involved.slice(involved.indexOf(eventful.at(-1) as TraceEvent) + 1);
  const last = [...eventful, ...takeLast(afterwards, LAST_IDLE, isNarrated)];
  const hasMore = involved.some((event) => !last.includes(event) && isNarrated(event));
  const earlier = events
    .slice(0, events.indexOf(last[0] as TraceEvent))
    .filter(
      (event) => isTurningPoint(event) && !(event.kind === 'step' && adapterOf(event.before).isProgress?.(event)),
    );
  const points = earlier.slice(-EARLIER_POINTS);
  const skipped: EventLog = earlier.length > points.length ? [{ gap: { before: 'first' } }] : [];
  const gap: EventLog = hasMore ? [{ gap: { before: 'last', nodes } }] : [];
  const logAll = (some: readonly TraceEvent[]): EventLog => some.flatMap((event) => logEvent(events, event));
  return [...skipped, ...logAll(points), ...gap, ...logAll(last)];
}

/** Reads from the end, because describing every event of a long run is slow. */
function takeLast(events: readonly TraceEvent[], count: number, matches: (event: TraceEvent) => boolean): TraceEvent[] {
  const found: TraceEvent[] = [];
  for (let i = events.length - 1; i >= 0 && found.length < count; i--)
    if (matches(events[i] as TraceEvent)) found.unshift(events[i] as TraceEvent);
  return found;
}

function involves(event: TraceEvent, nodes: readonly string[]): boolean {
  if (event.kind === 'network') return nodes.includes(event.from) || nodes.includes(event.to);
  if (!('node' in event)) return true;
  return (
    nodes.includes(event.node) || (event.kind === 'step' && 'from' in event.event && nodes.includes(event.event.from))
  );
}

function logEvent(events: readonly TraceEvent[], event: TraceEvent): EventLog {
  return entriesOf(withClippedOutput(event, PRINTED_LINES)).map((entry, i) =>
    i === 0 ? { position: events.lastIndexOf(event), at: event.at, ...entry } : entry,
  );
}

/** Turning points are faults, notes, client operations, and steps that the protocol marks as important. */
function isTurningPoint(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'step':
      return (isClient(event.node) && event.event.kind === 'client') || adapterOf(event.before).isTurningPoint(event);
    case 'leave':
      return isClient(event.node) && event.departure.kind === 'answer';
    default:
      return event.kind !== 'network' && event.kind !== 'written';
  }
}

/** Returns the event with at most `linesMax` printed lines, followed by the number of the others. */
function withClippedOutput(event: TraceEvent, linesMax: number): TraceEvent {
  // A note in place of a single line would save nothing.
  if (event.kind !== 'step' || event.output.length <= linesMax + 1) return event;
  const note = `(${event.output.length - linesMax} more lines, shown by grade replay)`;
  return { ...event, output: [...event.output.slice(0, linesMax), note] };
}

/** Returns the event with its prints joined and cut to `lengthMax` characters. */
export function withOutputOnOneLine(event: TraceEvent, lengthMax: number): TraceEvent {
  if (event.kind !== 'step' || event.output.length === 0) return event;
  const line = event.output.map((one) => one.trim()).join(' ');
  return { ...event, output: [line.length > lengthMax ? `${line.slice(0, lengthMax)}…` : line] };
}

export function withoutOutput(event: TraceEvent): TraceEvent {
  return event.kind === 'step' && event.output.length > 0 ? { ...event, output: [] } : event;
}
