import type { NodeEvent } from '../node/node.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../trace/events.ts';
import { short } from '../kernel/short.ts';
import {
  describeAnswer,
  describeApplied,
  describeDisk,
  describeMessage,
  describeReply,
  describeRequest,
  formatterOf,
} from './describe.ts';
import { describeTimer, narrate, narrateChanges } from './narrate.ts';

/** Formats every event of a trace, with timestamps and the event numbers that reports use. */
export function formatTranscript(events: readonly TraceEvent[]): string[] {
  let number = 0;
  return events.flatMap((event) => {
    const label = isCounted(event) ? `#${++number}` : '';
    const head = `${label.padStart(6)} ${`${event.at} ms`.padStart(8)}  `;
    return formatTraceEvent(event).map((line, n) => (n === 0 ? head : ' '.repeat(head.length)) + line);
  });
}

/**
 * Whether reports count and number this event: crashes, restarts, and steps other than starts and write completions.
 */
export function isCounted(event: TraceEvent): boolean {
  return event.kind === 'step' ? isCountedNodeEvent(event.event) : event.kind === 'crash' || event.kind === 'restart';
}

export function isCountedNodeEvent({ kind }: NodeEvent): boolean {
  return kind !== 'start' && kind !== 'durable';
}

/** Formats one event in full detail. */
export function formatTraceEvent(event: TraceEvent): readonly string[] {
  switch (event.kind) {
    case 'begin':
      return [
        ...Object.entries(event.disks).map(([node, disk]) => `${node} begins with ${describeDisk(disk)}`),
        ...narrate(event),
      ];
    case 'step':
      return [
        formatTrigger(event.node, event.event),
        ...formatChanges(event),
        ...event.output.map((line) => `  ${event.node} prints: ${line}`),
      ];
    case 'leave':
      return [formatEmittedEffect(event.node, event.departure)];
    case 'written':
      return [`${event.node}'s disk: ${describeDisk(event.disk)}`];
    case 'network':
      return [`${event.from} ──${event.message}──✕ ${event.to}   (${event.what})`];
    default:
      return narrate(event);
  }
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
      return `${node}: its write is done`;
  }
}

/** Lists a step's state changes. The protocol's formatter covers `toldFields`; other fields are shown raw. */
function formatChanges(event: Extract<TraceEvent, { kind: 'step' }>): string[] {
  const { node, before, after, changed } = event;
  const narrated = narrateChanges(event);
  const { toldFields } = formatterOf(before);
  const others = changed
    .filter((field) => !toldFields.includes(field))
    .map((field) => `  ${node} ${field} ${formatField(before, field)} → ${formatField(after, field)}`);
  return [...narrated, ...others.filter((line) => !narrated.includes(line))];
}

function formatField(state: StateCopy, field: string): string {
  return field in state ? short(state[field]) : '(none)';
}

export function formatEmittedEffect(node: string, effect: EmittedEffect): string {
  switch (effect.kind) {
    case 'send':
      return `${node} sends ${describeMessage(effect.message)} to ${effect.to}`;
    case 'reply':
      return `${node} replies ${describeReply(effect.request, effect.reply)} to ${effect.to}`;
    case 'answer':
      return `${node} answers its client: ${describeAnswer(effect.reply)}, to ${describeRequest(effect.request)}`;
    case 'persist':
      return `${node} begins to write`;
    case 'apply':
      return `${node} ${describeApplied(effect)}`;
    case 'decide':
      return `${node} decides ${short(effect.value)}`;
  }
}
