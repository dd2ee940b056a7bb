import { isClient, type NodeEvent } from '../node/node.ts';
import type { EmittedEffect, Link, StateCopy, TraceEvent } from '../trace/events.ts';
import { describeNote } from '../trace/notes.ts';
import { describeBehaviour } from './narrate-behaviour.ts';
import { inlineValue, valueText } from '../protocol/value-text.ts';
import { type StepEvent } from '../protocol/trace-formatter.ts';
import {
  describeClientReply,
  describeApplied,
  describeDecisionByProtocol,
  describeDisk,
  describeMessage,
  describeOutcome,
  describeReply,
  describeRequest,
  formatterOf,
} from './describe.ts';
import { withClippedOutput } from './clip-output.ts';
import { timeColumn } from './schedule-text.ts';
import { presentationOf } from '../protocol/registry.ts';

/** Returns the lines that describe an event in a summary; none if it is insignificant. */
export function narrate(event: TraceEvent): string[] {
  switch (event.kind) {
    case 'step':
      return [
        ...narrateTrigger(event.node, event.event),
        ...narrateChanges(event),
        ...event.output.map((line) => `${event.node} prints: ${line}`),
      ];
    case 'network':
      // A cut link is reported when it is cut, and a duplicate when it arrives.
      return event.what === 'lost' || event.what === 'held' ? [describeNetworkFault(event)] : [];
    case 'crash':
      return [
        `${event.node} crashes${event.unsent > 0 ? `, losing ${event.unsent} pending effect${event.unsent === 1 ? '' : 's'}` : ''}`,
      ];
    case 'restart':
      return [`${event.node} ${describeRestart(event.state)}`];
    case 'pause':
      return [`${event.node} pauses`];
    case 'resume':
      return [`${event.node} resumes`];
    case 'links':
      return [narrateLinks(event.cut, event.up)];
    case 'note':
      return [`— ${describeNote(event.text)}`];
    case 'leave':
      return narrateEffect(event.node, event.departure);
    case 'begin':
      return Object.entries(event.adversaries ?? {}).map(
        ([id, behaviour]) => `${id} is faulty: ${describeBehaviour(behaviour)}`,
      );
    case 'written':
      return [];
  }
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

const networkFaults = { lost: 'lost', cut: 'link cut', doubled: 'duplicated', held: 'held back' } as const;

export function describeNetworkFault({ from, message, to, what }: Extract<TraceEvent, { kind: 'network' }>): string {
  return `${from} ──${message}──✕ ${to}   (${networkFaults[what]})`;
}

/** Lists the cut links or the working ones, whichever are fewer. */
function narrateLinks(cut: readonly Link[], up: readonly Link[]): string {
  if (cut.length === 0) return 'all links are up';
  // `up` lists only the links between servers.
  if (cut.some((link) => link.some(isClient))) return `links cut: ${listLinks(cut)}`;
  if (up.length === 0) return 'all links are cut';
  return cut.length < up.length ? `links cut: ${listLinks(cut)}` : `only these links are up: ${listLinks(up)}`;
}

export function listLinks(links: readonly Link[]): string {
  const isBidirectional = ([from, to]: Link): boolean => links.some(([a, b]) => a === to && b === from);
  const shown = links.filter((link) => !isBidirectional(link) || link[0] < link[1]);
  return shown.map((link) => `${link[0]}${isBidirectional(link) ? '↔' : '→'}${link[1]}`).join(' ');
}

function narrateTrigger(node: string, event: NodeEvent): string[] {
  if (event.kind === 'start' || event.kind === 'durable') return [];
  if (event.kind === 'timer' && event.name === 'heartbeat') return [];
  if (event.kind === 'client' && isClient(node)) return [`${node} begins: ${describeRequest(event.message)}`];
  return [formatTrigger(node, event)];
}

export function formatTrigger(node: string, event: NodeEvent): string {
  switch (event.kind) {
    case 'message':
      return `${event.from} ──${describeMessage(event.message)}──▶ ${node}`;
    case 'reply':
      return `${event.from} ──${describeReply(event.request, event.reply)}──▶ ${node}`;
    case 'timer':
      return describeTimer(node, event.name);
    case 'client':
      return `client ──${describeRequest(event.message)}──▶ ${node}`;
    case 'start':
      return `${node} starts`;
    case 'durable':
      return `${node}: its write completes`;
  }
}

/** Describes a timer event, including the harness's internal timers behind `ctx.work`, `ctx.after` and `ctx.rpc`. */
export function describeTimer(node: string, name: string): string {
  if (name.startsWith('work ')) return `${node}'s state machine finishes`;
  if (name.startsWith('soon ')) return `${node} continues immediately`;
  if (name.startsWith('after ')) return `${node}'s delay ends`;
  if (name === 'rpc timeout') return `${node}'s RPC times out`;
  return `${node}: its ${name} timer fires`;
}

/** Describes a step's state changes. Falls back to the raw fields if the submission left the state malformed. */
export function narrateChanges(event: StepEvent): string[] {
  try {
    return formatterOf(event.before).changes(event);
  } catch {
    return [
      `  ${event.node} has a malformed state: ${event.changed.map((field) => `${field} ${inlineValue(event.after[field])}`).join(', ')}`,
    ];
  }
}

/** A summary shows about `DETAILED_LINES` lines of a run's end, preceded by up to `TURNING_POINTS` earlier events. */
const DETAILED_LINES = 22;
const TURNING_POINTS = 16;
/** How many printed lines of each event are shown. */
const PRINTED_LINES = 8;

/** Summarizes a failing run: first its turning points, then every significant event near the end. */
export function summarizeRun(events: readonly TraceEvent[], detailedLines = DETAILED_LINES): string[] {
  const detailed: string[][] = [];
  let lines = 0;
  let i = events.length - 1;
  const endsWithApplyOrClientReply = isApplyOrClientReply(events[i]);
  for (; i >= 0 && lines < detailedLines; i--) {
    const event = events[i] as TraceEvent;
    // Skip events that changed nothing, such as heartbeats, but always show the last event.
    const isQuiet =
      isIdle(event) || (event.kind === 'leave' && !endsWithApplyOrClientReply && !isSuccess(event.departure));
    const eventLines = isQuiet && i < events.length - 1 ? [] : narrateWithTime(event);
    if (eventLines.length > 0) detailed.push(eventLines);
    // Prints must not push events out of the summary.
    lines += eventLines.length - (event.kind === 'step' ? Math.min(event.output.length, PRINTED_LINES + 1) : 0);
  }
  const earlier = events.slice(0, i + 1).filter(isTurningPoint);
  const skipped = earlier.length > TURNING_POINTS ? [omissionLine('earlier events')] : [];
  const points = earlier.slice(-TURNING_POINTS).flatMap((event) => narrateWithTime(event));
  return [
    ...skipped,
    ...points,
    ...(i >= 0 ? [omissionLine('the last events in full')] : []),
    ...detailed.reverse().flat(),
  ];
}

function isIdle(event: TraceEvent): boolean {
  if (event.kind !== 'step' || event.output.length > 0) return false;
  const omitsMinorChanges = formatterOf(event.before).rawChanges !== undefined;
  return (omitsMinorChanges ? narrateChanges(event) : event.changed).length === 0;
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
export function summarizeStall(events: readonly TraceEvent[], nodes: readonly string[]): string[] {
  const involved = events.filter(
    (event) => event.kind !== 'leave' && event.kind !== 'written' && involves(event, nodes),
  );
  const isNarrated = (event: TraceEvent): boolean => narrateWithTime(event).length > 0;
  const isEventful = (event: TraceEvent): boolean =>
    event.kind === 'step' ? narrateChanges(event).length > 0 : isNarrated(event);
  const eventful = takeLast(involved, LAST_CHANGES, isEventful);
  const afterwards = involved.slice(involved.indexOf(eventful.at(-1) as TraceEvent) + 1);
  const last = [...eventful, ...takeLast(afterwards, LAST_IDLE, isNarrated)];
  const hasMore = involved.some((event) => !last.includes(event) && isNarrated(event));
  const earlier = events
    .slice(0, events.indexOf(last[0] as TraceEvent))
    .filter(
      (event) => isTurningPoint(event) && !(event.kind === 'step' && formatterOf(event.before).isProgress?.(event)),
    );
  const points = earlier.slice(-EARLIER_POINTS);
  return [
    ...(earlier.length > points.length ? [omissionLine('earlier events')] : []),
    ...points.flatMap(narrateWithTime),
    ...(hasMore ? [omissionLine(`the last events of ${nodes.join(' and ')}`)] : []),
    ...last.flatMap(narrateWithTime),
  ];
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

function omissionLine(text: string): string {
  return `${timeColumn()}… ${text}`;
}

function narrateWithTime(event: TraceEvent): string[] {
  return narrate(withClippedOutput(event, PRINTED_LINES)).map(
    (line, n) => timeColumn(n === 0 ? `${event.at} ms` : '') + line,
  );
}

/** Turning points are faults, notes, client operations, and steps that the protocol marks as important. */
function isTurningPoint(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'step':
      return (isClient(event.node) && event.event.kind === 'client') || formatterOf(event.before).isTurningPoint(event);
    case 'leave':
      return isClient(event.node) && event.departure.kind === 'answer';
    default:
      return event.kind !== 'network' && event.kind !== 'written';
  }
}

function describeRestart(state: StateCopy): string {
  return presentationOf(state).formatter.isDiskless
    ? 'restarts with an empty memory'
    : `restarts from its disk: ${describeDisk(state)}`;
}
