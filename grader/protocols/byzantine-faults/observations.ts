import type { NodeId } from '../../harness/node/node.ts';

/**
 * An observation of one node or its links. Lists of observations are in chronological order. Messages and values are
 * represented by names: equal names mean equal contents.
 */
export type Observation =
  // Observed at the node itself.

  /** The node sent the message. */
  | { readonly kind: 'sent'; readonly to: NodeId; readonly message: string }
  /** The node signed and sent `value` for `place`, a position for which a correct node signs only one value. */
  | { readonly kind: 'signed'; readonly place: string; readonly value: string }
  /**
   * The protocol required the node to send the message, but it didn't. Messages forgotten in a crash are no longer
   * required.
   */
  | { readonly kind: 'missed'; readonly to: NodeId; readonly message: string }
  /** The node sent the message later than expected. */
  | { readonly kind: 'late'; readonly to: NodeId; readonly message: string }
  /** The node stopped and restarted from its disk. */
  | { readonly kind: 'restarted' }

  // Observed on the node's links or at other nodes.

  /** The link lost the message. */
  | { readonly kind: 'lost'; readonly to: NodeId; readonly message: string }
  /** The message arrived, possibly duplicated or out of order. */
  | { readonly kind: 'arrived'; readonly to: NodeId; readonly message: string }
  /** The message was corrupted in transit. */
  | { readonly kind: 'garbled'; readonly to: NodeId; readonly message: string }
  /** `by` has received nothing from the node for longer than usual. */
  | { readonly kind: 'unheard'; readonly by: NodeId }
  /** `by` claims, without showing a signature, that the node said `value` at `place`. */
  | { readonly kind: 'accused'; readonly by: NodeId; readonly place: string; readonly value: string };

/**
 * What a node may do. Each class may do everything that the classes before it may, and more.
 *
 * - `none`: it does what its protocol says, at its own speed.
 * - `crash`: it stops. It may come back, but only with what it has written to its disk.
 * - `omission`: it goes on, but fails to send some of what it should.
 * - `timing`: it sends too late. This class is optional: without it, being late is no fault.
 * - `byzantine`: anything.
 */
export type FaultClass = 'none' | 'crash' | 'omission' | 'timing' | 'byzantine';

export interface Classified {
  /** The weakest class that explains what was observed. */
  readonly class: FaultClass;
  /** Positions in the list, from 0, of observations that prove this class by themselves. Empty for `none`. */
  readonly witness: readonly number[];
}
