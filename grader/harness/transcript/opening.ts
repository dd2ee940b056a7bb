/**
 * How a sentence about an event begins. The node's name is followed by a `phrase`, by the `timer` that fires, or by the
 * `arrival` of a message. A `fallback` is a phrase that the node's actions replace. A `statement` has no node.
 */
export type Opening =
  | { readonly kind: 'arrival' }
  | { readonly kind: 'phrase' | 'fallback' | 'timer' | 'statement'; readonly text: string };
