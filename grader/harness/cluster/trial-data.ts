import type { SourceLocation } from './code-error.ts';

/**
 * A trial reruns a failure with some of the learner's functions or calls replaced by the reference solution's, to
 * locate the bug. These are its settings for one incarnation of a node (from a start to the next crash).
 */
export interface Trial {
  /** The functions that use the learner's implementation; the rest use the reference. Defaults to all. */
  readonly own?: readonly string[];
  /** One call to delegate to the reference regardless of `own`, by its 0-based number in the incarnation. */
  readonly call?: number;
  /** The number of one call to the learner's code whose actions are recorded. */
  readonly watched?: number;
  /**
   * A function name or call number for which `ctx.persist()` resolves immediately. Its messages still wait for the
   * write.
   */
  readonly hurried?: string | number;
}

/** A call of a function under test. */
export interface RecordedCall {
  readonly function: string;
  /** Set if the reference has no such function, so the call can't be delegated. */
  readonly isOwn?: true;
  /** Set if the call returned a promise. */
  readonly mayWait?: true;
  /** The process-wide call number, for setting a breakpoint. Only set when debugging. */
  readonly number?: number;
}

/** An action of the recorded call, or a state change made while it waited. */
export type CallAction =
  /** A state field was changed by the call (`change`) or by another handler (`meanwhile`). */
  | { readonly kind: 'change' | 'meanwhile'; readonly field: string; readonly value: unknown }
  /** A persist (`write`) or another effect (`leave`). `says` describes it, such as `sends S2 accept`. */
  | { readonly kind: 'write' | 'leave'; readonly says: string; readonly at?: SourceLocation }
  /** The call was suspended, so other handlers could run. */
  | { readonly kind: 'wait' };
