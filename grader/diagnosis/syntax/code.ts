import type { ChangedGlobal } from './changed-globals.ts';

export type { ChangedGlobal };

/** A location in the graded file. Lines are 1-based. */
export interface Place {
  readonly line: number;
}

/**
 * A queryable region of the graded file. Variables are resolved to the values they refer to, so queries don't depend on
 * the learner's names. It serves the deprecated `CodeSignal`.
 *
 * Queries take access paths:
 * - `log.length`: a property
 * - `matchIndex[]`, `entries[].term`: an element, or a property of one
 * - `$1`, `$1.term`: the second parameter of an exported function, or a property of it
 * - `termAt`, `log.splice`, `Math.max`: a callee
 *
 * Paths match by suffix: after `const { log } = state`, both `log.length` and `state.log.length` match `log.length`.
 */
export interface Code extends Place {
  /**
   * Narrows to the named function and the helpers it calls in this file. Returns the whole file if the name is defined
   * in some other way, and an empty region if it doesn't occur.
   */
  readonly in: (name: string) => Code;
  /** Whether this code reads one of the paths, directly or through variables and helpers. */
  readonly reads: (...paths: readonly string[]) => boolean;
  /** Assignments to any of the paths. */
  readonly writes: (...paths: readonly string[]) => readonly Write[];
  readonly calls: (...paths: readonly string[]) => readonly Call[];
  /** The values that object literals give to the named property. The name `...` selects spread expressions. */
  readonly fields: (name: string) => readonly Expression[];
  /** Comparisons between the two groups of paths, mirrored if necessary so that `some` is on the left. */
  readonly compares: (some: readonly string[], others: readonly string[]) => readonly Comparison[];
  readonly comparisons: readonly Comparison[];
  readonly loops: readonly Loop[];
  /** Locations of `await` expressions and `then` calls. */
  readonly awaits: readonly Place[];
  /** Module-level variables that a function mutates. */
  readonly changedGlobals: readonly ChangedGlobal[];
}

export interface Expression extends Code {
  /** Whether the whole expression, not just a subexpression, resolves to one of the paths. */
  readonly means: (...paths: readonly string[]) => boolean;
  /** Whether the expression is this numeric literal. */
  readonly is: (value: number) => boolean;
  /** The outermost operation, if this is a binary expression. */
  readonly operation: Operation | undefined;
  /** The conditions that decide whether this expression is reached: `if`, `while`, `?:`, early returns and the like. */
  readonly guards: readonly Expression[];
  /** The statements that may run after this expression in the same function. */
  readonly after: Code;
  /** Whether an `await` may run between the start of the function and this expression. */
  readonly afterAwait: boolean;
}

export interface Operation {
  readonly operator: string;
  readonly left: Expression;
  readonly right: Expression;
}

export type Comparison = Expression & Operation;

export interface Write extends Expression {
  /** `=`, `+=`, `++`, ... */
  readonly operator: string;
  /** The right-hand side; undefined for `++` and `--`. */
  readonly value: Expression | undefined;
}

export interface Call extends Expression {
  readonly args: readonly Expression[];
}

export interface Loop extends Place {
  /** The direction in which the loop variable changes. */
  readonly counts: 'up' | 'down' | undefined;
  /** The loop's own condition, and those guarding a `break` or `return` inside it. */
  readonly ends: readonly Expression[];
}
