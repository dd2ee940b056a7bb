import { basename } from 'node:path';
import type { Fault } from '../../harness/cluster/code-error.ts';
import type { NodeError } from '../../harness/cluster/fleet.ts';
import type { NodeEvent } from '../../harness/node/node.ts';
import { escapeText } from '../../base/text/escape.ts';

/** Formats an error in the learner's code on one line, with the event being handled and the source location. */
export function formatNodeError({ node, event, fault }: NodeError): string {
  const at = event ? ` while handling ${describeEvent(event)}` : '';
  return escapeText(`${node} stopped${at}: ${formatFault(fault)}`);
}

/** Formats an error that occurred while loading the code. */
export function formatLoadFault(fault: Fault): string {
  return escapeText(`The file can't be loaded: ${formatFault(fault)}`);
}

function formatFault({ summary, location }: Fault): string {
  const locationText = location ? ` At ${basename(location.file)}:${location.line}:${location.column}.` : '';
  return `${summary.replaceAll('\n', ' ').replace(/\.$/, '')}.${locationText}`;
}

function describeEvent(event: NodeEvent): string {
  switch (event.kind) {
    case 'start':
      return 'startup';
    case 'message':
      return `${event.message.type} from ${event.from}`;
    case 'reply':
      return `a reply from ${event.from} to ${event.request.type}`;
    case 'timer':
      return `its timer ${event.name}`;
    case 'client':
      return 'a request';
    case 'durable':
      return 'a completed write';
  }
}
