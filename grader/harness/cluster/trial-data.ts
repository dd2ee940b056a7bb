import type { SourceLocation } from './fault.ts';

/** Who answers in one life of a node. */
export interface Trial {
  /** The functions that are the learner's own; all unless given. */
  readonly own?: readonly string[];
  /** One call that the reference answers in any case, by its number from 0 among all that the life makes. */
  readonly call?: number;
  /** One call that is the learner's, and of which all is noted. */
  readonly watched?: number;
  /** A function, or one call, that goes on at once where it waits for a write. What it sends still waits. */
  readonly hurried?: string | number;
}

/** A call of a function under test. */
export interface NotedCall {
  readonly function: string;
  /** The reference has no such function, so it answers no call of it. */
  readonly isOwn?: true;
  /** It answered with a promise. */
  readonly mayWait?: true;
  /** Where somebody debugs: before which call of all a debugger would have to stop to see it. */
  readonly number?: number;
}

/** One of the things that a call did, or that others did while it waited. */
export type Doing =
  /** A field of the state has another value; by others, where it is `meanwhile`. */
  | { readonly kind: 'change' | 'meanwhile'; readonly field: string; readonly value: unknown }
  /** Something was asked of the context there, such as `sends S2 accept`. */
  | { readonly kind: 'write' | 'leave'; readonly says: string; readonly at?: SourceLocation }
  /** It waits, and others have their turn. */
  | { readonly kind: 'wait' };
