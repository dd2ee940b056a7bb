import { isClient, type NodeEvent } from '../node/node.ts';
import { inlineValue } from '../protocol/value-text.ts';
import type { EmittedEffect, StateCopy, TraceEvent } from '../trace/events.ts';
import type { StepEvent } from '../protocol/trace-formatter.ts';
import {
  describeClientReply,
  describeApplied,
  describeDecision,
  describeDisk,
  describeMessage,
  describeOutcome,
  describeReply,
  describeRequest,
  formatterOf,
} from './describe.ts';
import { describeNetworkFault, formatTrigger, narrate, narrateChanges } from './narrate.ts';
import { timeColumn } from './schedule-text.ts';

/** Formats every event of a trace, with timestamps and the event numbers that reports use. */
export function formatTranscript(events: readonly TraceEvent[]): string[] {
  let number = 0;
  return events.flatMap((event) => {
    const label = isNumberedEvent(event) ? `#${++number}` : '';
    const head = `${label.padStart(6)} ${timeColumn(`${event.at} ms`)}`;
    return formatTraceEvent(event).map((line, n) => (n === 0 ? head : ' '.repeat(head.length)) + line);
  });
}

/**
 * Whether reports count and number this event: crashes, restarts, and steps other than starts and write completions.
 */
export function isNumberedEvent(event: TraceEvent): boolean {
  return event.kind === 'step' ? isNumberedNodeEvent(event.event) : event.kind === 'crash' || event.kind === 'restart';
}

export function isNumberedNodeEvent({ kind }: NodeEvent): boolean {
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
      return formatStep(
        event,
        formatRawChanges(event).map((line) => `  ${line}`),
      );
    case 'leave':
      return [formatEmittedEffect(event.node, event.departure)];
    case 'written':
      return [`${event.node}'s disk: ${describeDisk(event.disk)}`];
    case 'network':
      return [describeNetworkFault(event)];
    default:
      return narrate(event);
  }
}

/** Formats a step's trigger, the changes that its protocol describes, any `rawChanges`, and its prints. */
export function formatStep(event: StepEvent, rawChanges: readonly string[] = []): readonly string[] {
  return [
    formatTrigger(event.node, event.event),
    ...narrateChanges(event),
    ...rawChanges,
    ...event.output.map((line) => `  ${event.node} prints: ${line}`),
  ];
}

/** Lists the changed fields that the protocol's formatter doesn't describe, with their raw values. */
export function formatRawChanges(event: StepEvent): readonly string[] {
  const { node, before, after, changed } = event;
  const { toldFields, rawChanges } = formatterOf(before);
  if (rawChanges) return rawChanges(event);
  const narrated = narrateChanges(event);
  return changed
    .filter((field) => !toldFields.includes(field))
    .map((field) => `${node} ${field} ${formatField(before, field)} → ${formatField(after, field)}`)
    .filter((line) => !narrated.includes(`  ${line}`));
}

function formatField(state: StateCopy, field: string): string {
  return field in state ? inlineValue(state[field]) : '(none)';
}

export function formatEmittedEffect(node: string, effect: EmittedEffect): string {
  switch (effect.kind) {
    case 'send':
      return `${node} sends ${describeMessage(effect.message)} to ${effect.to}`;
    case 'reply':
      return `${node} replies ${describeReply(effect.request, effect.reply)} to ${effect.to}`;
    case 'answer':
      return isClient(node)
        ? `${node} finishes ${describeRequest(effect.request)}: ${describeOutcome(effect.reply) ?? describeClientReply(effect.reply)}`
        : `${node} replies to the client's ${describeRequest(effect.request)}: ${describeClientReply(effect.reply)}`;
    case 'persist':
      return `${node} begins to write`;
    case 'apply':
      return `${node} ${describeApplied(effect)}`;
    case 'decide':
      return `${node} ${describeDecision(effect)}`;
  }
}
