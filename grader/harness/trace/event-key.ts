import type { NodeEvent } from '../node/node.ts';

const KEY_LENGTH_MAX = 120;

/** Identifies an event without its payload, so that corresponding events of two similar runs have equal keys. */
export function eventKeyOf(event: NodeEvent): string {
  const parts: string[] = [event.kind];
  if (event.kind === 'message') parts.push(event.from, event.message.type);
  if (event.kind === 'reply') parts.push(event.from, event.request.type);
  if (event.kind === 'timer') parts.push(event.name);
  return parts.join('/').slice(0, KEY_LENGTH_MAX);
}
