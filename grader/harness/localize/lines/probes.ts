import type { Effect } from '../../cluster/hosted-node.ts';
import type { NodeId } from '../../node/node.ts';

/** A hook inserted around one expression, or before one statement, of the submission. Its id is its index. */
export interface Probe {
  /**
   * `condition` and `value` wrap an expression whose result is used, `action` one that is evaluated for its side
   * effects. `statement` and `jump` (return, break, continue, throw) can skip their statement. `loop` only counts.
   */
  readonly kind: 'condition' | 'value' | 'action' | 'statement' | 'jump' | 'loop';
  /** The 1-based source line. */
  readonly line: number;
  /** The enclosing top-level function or method. */
  readonly function: string;
  /** The expression's source text. Absent for literals and long expressions. */
  readonly text?: string;
  /** Whether the expression is a variable, property access or call, as opposed to a combination of those. */
  readonly isOperand?: boolean;
  /** Whether evaluating the expression itself can change the state or emit an effect. */
  readonly canAct?: boolean;
  /** Whether the expression is the whole test of a branch or loop, or its function's result. */
  readonly role?: 'test' | 'result';
  /** The local variable that receives the value. */
  readonly defines?: string;
  /** Whether the value is assigned to a field, whose old value is in the probe's scope as `ASSIGNMENT_TARGET`. */
  readonly hasTarget?: true;
  /** For a comparison or `||`: the operator, and the probes of its two sides. */
  readonly operator?: string;
  readonly operands?: readonly [left: number, right: number];
}

export type ChangeKind =
  | 'skip'
  | 'negate'
  | 'true'
  | 'false'
  | 'increment'
  | 'decrement'
  | 'drop-first'
  | 'drop-last'
  | 'distinct'
  /** Doesn't wait at an `await`. */
  | 'no-wait'
  | 'no-decrease'
  /** Adds a write to disk after a state change. */
  | 'persist'
  | 'operator'
  /** Uses another variable's value. */
  | 'substitute';

/** A small change to the submission's behaviour, applied every time a probe is reached. */
export interface Intervention extends Pick<Probe, 'operands'> {
  readonly probe: number;
  readonly change: ChangeKind;
  /** The other operator, or the path of the variable to substitute. */
  readonly replacement?: string;
  /** Limits the change to the probe's first so many hits. */
  readonly until?: number;
}

/**
 * The turns to record, inclusive and counted from 1. With `node`, a turn is one numbered event of that node in a
 * cluster run. Without it, a turn is one call of a table row.
 */
export interface TurnRange {
  readonly node?: NodeId;
  readonly from: number;
  readonly to: number;
  /** Probes throw once this many hits have been recorded. */
  readonly hitsMax?: number;
}

/** Configures the probes for one rerun. */
export interface ProbePlan {
  readonly intervention?: Intervention;
  readonly record?: TurnRange;
  /** Probes throw after this many hits, because an intervention can cause an infinite loop. */
  readonly hitsMax: number;
}

/** One recorded hit of a probe, with what happened since the previous hit. */
export interface ProbeHit {
  readonly probe: number;
  /** Counts the probe's hits from 1. */
  readonly nth: number;
  readonly turn: number;
  /** The expression's value, if it is short enough to show. */
  readonly value: string | undefined;
  readonly changes: readonly { readonly field: string; readonly text: string; readonly isPersistent?: true }[];
  readonly effects: readonly { readonly kind: Effect['kind']; readonly text: string }[];
}

/** The observations of one rerun. */
export interface ProbeReport {
  readonly hits: number;
  readonly steps: number;
  /** The probes that were reached, each with its kinds of value, such as `true` or `array`. */
  readonly reached: ReadonlyMap<number, readonly string[]>;
  readonly log: readonly ProbeHit[];
  /** For the recorded probes: the paths of other values of the same type that were in scope. */
  readonly substitutes: ReadonlyMap<number, readonly string[]>;
}

export const ASSIGNMENT_TARGET = '$target';
/** The export through which an instrumented module receives its hooks. */
export const SET_HOOKS = '$setHooks';
/** The pure call that returns the current `ProbeReport` and installs the next `ProbePlan`, if one is passed. */
export const CONTROL_PROBES = '$controlProbes';
