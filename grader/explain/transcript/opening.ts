/**
 * How a sentence about an event begins. The node's name is followed by a `phrase`, by the `timer` that fires, by the
 * `timeout` that expires, or by the `arrival` of a message. A `fallback` is a phrase that the node's actions replace.
 * A `statement` has no node.
 */
export type Opening =
  | { readonly kind: 'arrival' }
  | { readonly kind: 'phrase'; readonly text: string; readonly request?: string }
  | { readonly kind: 'fallback' | 'timer' | 'timeout' | 'statement'; readonly text: string };

export const WRITE_OPENING = { kind: 'phrase', text: 'finishes writing to its disk' } as const satisfies Opening;

export const RPC_TIMEOUT_OPENING: Opening = { kind: 'phrase', text: 'gives up waiting for a reply' };

export function requestOpening(request: string): Opening {
  return { kind: 'phrase', text: `is asked to ${request}`, request };
}

/** The words before a server's reply to this request. */
export function clientReplyLead(request: string): string {
  return `replies to the client's ${request}: `;
}

export function internalTimerOpening(label: string): Opening {
  return { kind: 'fallback', text: `continues (${label})` };
}
