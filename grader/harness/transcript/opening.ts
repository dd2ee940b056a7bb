import { isClient, type NodeId } from '../node/node.ts';

/**
 * How a sentence about an event begins. The node's name is followed by a `phrase`, by the `timer` that fires, or by the
 * `arrival` of a message. A `fallback` is a phrase that the node's actions replace. A `statement` has no node.
 */
export type Opening =
  | { readonly kind: 'arrival' }
  | { readonly kind: 'phrase'; readonly text: string; readonly request?: string }
  | { readonly kind: 'fallback' | 'timer' | 'statement'; readonly text: string };

export const WRITE_OPENING = { kind: 'phrase', text: 'finishes writing to its disk' } as const satisfies Opening;

export const RPC_TIMEOUT_OPENING: Opening = { kind: 'phrase', text: 'gives up waiting for a reply' };

export function requestOpening(node: NodeId, request: string): Opening {
  return { kind: 'phrase', text: `is asked ${isClient(node) ? '' : 'by a client '}to ${request}`, request };
}

export function internalTimerOpening(label: string): Opening {
  return { kind: 'fallback', text: `continues (${label})` };
}
