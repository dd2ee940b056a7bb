import type { Message, Milliseconds, NodeId } from '../node/node.ts';

/** The `nth` (0-based) message or reply that step `cause` sent to `to`. It stays valid if other steps are removed. */
export interface MessageRef {
  readonly cause: number;
  readonly to: NodeId;
  readonly nth: number;
}

/**
 * One nondeterministic choice in a run. Choices capture all network behaviour: a lost message is never delivered, a
 * duplicate is delivered twice, and their order is the arrival order.
 */
export type Choice =
  | { readonly do: 'start'; readonly node: NodeId }
  | ({ readonly do: 'deliver' } & MessageRef)
  /** Drops a message explicitly. Simulations don't record this; they just omit the delivery. */
  | ({ readonly do: 'lose' } & MessageRef)
  /** Times out the `nth` RPC that step `cause` made to `to`. */
  | ({ readonly do: 'give-up' } & MessageRef)
  | { readonly do: 'fire'; readonly node: NodeId; readonly timer: string }
  /** Completes the node's oldest pending write. */
  | { readonly do: 'written'; readonly node: NodeId }
  // Submits a client request to the node.
  | { readonly do: 'ask'; readonly node: NodeId; readonly message: unknown }
  // Delivers a message as if `from` had sent it.
  | { readonly do: 'inject'; readonly from: NodeId; readonly to: NodeId; readonly message: Message }
  /** Crashes the node now, or after it has emitted `afterEffects` more effects. */
  | { readonly do: 'crash'; readonly node: NodeId; readonly afterEffects?: number }
  /** Cancels a crash scheduled with `afterEffects`. */
  | { readonly do: 'disarm'; readonly node: NodeId }
  | { readonly do: 'restart'; readonly node: NodeId }
  /** Cuts `node` off from `from` in both directions, or from all servers if `from` is absent. */
  | { readonly do: 'cut'; readonly node: NodeId; readonly from?: NodeId }
  /** Restores the link between `node` and `from`, or all of the node's links if `from` is absent. */
  | { readonly do: 'heal'; readonly node: NodeId; readonly from?: NodeId }
  /** Adds a note to the printed account of the run. */
  | { readonly do: 'note'; readonly text: string };

/** A choice with its id and time. Ids are unique and increasing, and don't change when other steps are removed. */
export interface ScheduleStep {
  readonly id: number;
  readonly at: Milliseconds;
  readonly choice: Choice;
}

/**
 * The steps of a run. Any subsequence is also a valid run, in which correct code violates no rule, so a failing run can
 * be shrunk by removing steps.
 */
export type Schedule = readonly ScheduleStep[];

/** Returns the node that a choice affects: for a message, its receiver. */
export function nodeOf(choice: Choice): NodeId | undefined {
  return 'node' in choice ? choice.node : 'to' in choice ? choice.to : undefined;
}
