import type { NodeEvent } from '../node/node.ts';
import type { Departure, StateCopy, TraceEvent } from '../trace/events.ts';
import { short } from '../kernel/short.ts';
import {
  describeAnswer,
  describeApplied,
  describeDisk,
  describeMessage,
  describeReply,
  describeRequest,
  loreOf,
} from './describe.ts';
import { describeTimer, narrate, narrateChanges } from './narrate.ts';

/** A trace in full, a line or more for every event: what a story leaves out is here. Those that reports count have their number. */
export function transcript(events: readonly TraceEvent[]): string[] {
  let number = 0;
  return events.flatMap((event) => {
    const shown = isCounted(event) ? `#${++number}` : '';
    const head = `${shown.padStart(6)} ${`${event.at} ms`.padStart(8)}  `;
    return tellEvent(event).map((line, n) => (n === 0 ? head : ' '.repeat(head.length)) + line);
  });
}

/** Whether reports count it as an event: something happened to a server. Starts, finished writes and remarks are none. */
export function isCounted(event: TraceEvent): boolean {
  return event.kind === 'step' ? isCountedAt(event.event) : event.kind === 'crash' || event.kind === 'restart';
}

export function isCountedAt({ kind }: NodeEvent): boolean {
  return kind !== 'start' && kind !== 'durable';
}

/** One event in full. */
export function tellEvent(event: TraceEvent): readonly string[] {
  switch (event.kind) {
    case 'begin':
      return [
        ...Object.entries(event.disks).map(([node, disk]) => `${node} begins with ${describeDisk(disk)}`),
        ...narrate(event),
      ];
    case 'step':
      return [
        tellCause(event.node, event.event),
        ...tellChanges(event),
        ...event.output.map((line) => `  ${event.node} prints: ${line}`),
      ];
    case 'leave':
      return [tellDeparture(event.node, event.departure)];
    case 'written':
      return [`${event.node}'s disk: ${describeDisk(event.disk)}`];
    case 'network':
      return [`${event.from} ──${event.message}──✕ ${event.to}   (${event.what})`];
    default:
      return narrate(event);
  }
}

export function tellCause(node: string, event: NodeEvent): string {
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
      return `${node}: its write is done`;
  }
}

function tellChanges(event: Extract<TraceEvent, { kind: 'step' }>): string[] {
  const { node, before, after, changed } = event;
  const told = narrateChanges(event);
  const { toldFields } = loreOf(before);
  const others = changed
    .filter((field) => !toldFields.includes(field))
    .map((field) => `  ${node} ${field} ${valueIn(before, field)} → ${valueIn(after, field)}`);
  return [...told, ...others.filter((line) => !told.includes(line))];
}

function valueIn(state: StateCopy, field: string): string {
  return field in state ? short(state[field]) : '(none)';
}

export function tellDeparture(node: string, departure: Departure): string {
  switch (departure.kind) {
    case 'send':
      return `${node} sends ${describeMessage(departure.message)} to ${departure.to}`;
    case 'reply':
      return `${node} replies ${describeReply(departure.request, departure.reply)} to ${departure.to}`;
    case 'answer':
      return `${node} answers its client: ${describeAnswer(departure.reply)}, to ${describeRequest(departure.request)}`;
    case 'persist':
      return `${node} begins to write`;
    case 'apply':
      return `${node} ${describeApplied(departure)}`;
    case 'decide':
      return `${node} decides ${short(departure.value)}`;
  }
}
