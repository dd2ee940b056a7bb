import type { Random } from '../kernel/random.ts';
import type { Milliseconds, NodeId } from '../node/node.ts';
import type { Rule, Violation } from '../trace/checker.ts';
import type { StateCopy, TraceEvent } from '../trace/events.ts';
import type { ScriptStep } from './script-step.ts';
import type { Envelope, PendingEvent } from './fleet-environment.ts';

/** A read-only view of a run in progress. */
export interface ObservedRun {
  readonly seed: number;
  readonly servers: readonly NodeId[];
  /** The scenario's `start`, which no node can change. */
  readonly start: Readonly<Record<NodeId, StateCopy>>;
  /** The trace so far. It grows as the run continues. */
  readonly events: readonly TraceEvent[];
  /** A stream of its own, derived from the run's seed. */
  readonly random: Random;
  now(): Milliseconds;
  /** Returns the node's latest state, or undefined if it is down. */
  state(node: NodeId): StateCopy | undefined;
  disk(node: NodeId): StateCopy;
  /** Whether the node has no unanswered client request. */
  isFree(node: NodeId): boolean;
}

export type Reaction =
  | ScriptStep
  /** Runs until `isReached`, which is called after every event, returns true. Running out of time is not a failure. */
  | { readonly do: 'await'; readonly isReached: () => boolean; readonly withinMs: Milliseconds }
  /** Ends the run with an unmet expectation. The rule defaults to the protocol's liveness. */
  | ({ readonly do: 'fail'; readonly rule?: Rule | undefined } & Violation)
  /** Asks `admits` about each arriving message from now on, and withholds those that it refuses. `onCut` sees those of cut links. */
  | {
      readonly do: 'filter';
      readonly admits: ((envelope: Envelope) => boolean) | undefined;
      readonly onCut?: (envelope: Envelope) => void;
    }
  /** From now on, the events that `selects` wait when they are due. Others that were withheld are released. */
  | { readonly do: 'withhold'; readonly selects: ((pending: PendingEvent) => boolean) | undefined }
  /** Delivers a message that `admits` has seen. */
  | { readonly do: 'deliver'; readonly envelope: Envelope }
  /** Makes the network reliable, and disks and state machines fast. */
  | { readonly do: 'stabilize' };

/**
 * A script that adapts to the run. The simulator performs each step before it asks for the next, so a generator can
 * choose its faults by what the nodes have just done. Draw random numbers only from `run.random`.
 *
 * @example
 * function* reactions(run: ObservedRun): Iterable<Reaction> {
 *   const hasSent = () =>
 *     run.events.some((event) => event.kind === 'leave' && event.node === 'S1' && event.departure.kind === 'send');
 *   yield { do: 'await', isReached: hasSent, withinMs: 1000 };
 *   if (hasSent()) yield { do: 'crash', node: 'S1' };
 * }
 */
export type Reactions = (run: ObservedRun) => Iterable<Reaction>;
