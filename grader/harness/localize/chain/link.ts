import type { Expression, Statement } from '../path/statements.ts';
import { operandOf, type Step } from './execution-graph.ts';

/** A step that bears on the failure, and the part of it that does. */
export interface Link {
  readonly step: Step;
  /** How indirect the connection is. The cheapest paths from the wrong fact make up the chain. */
  readonly cost: number;
  /** The part of the statement that matters, if not all of it. */
  readonly expression?: Expression | undefined;
  /** The part of its value that matters. For a function's header or a pattern, the first name is the variable's. */
  readonly fields?: readonly string[];
  /** For a guard: the statement that it kept from running. */
  readonly skipped?: Statement | undefined;
  /** Set if that statement only calls a helper that may have done what is missing. */
  readonly isIndirect?: boolean;
  /** The link whose step depends on this one. */
  readonly parent?: Link;
  /** Set if nothing that the step depends on matters. */
  readonly isEnd?: boolean;
  /** Set if what matters is that the step ran, more than its values. */
  readonly isOccurrence?: true;
  /** Set if it wrote what a later event read, or failed to. */
  readonly isFromEarlierEvent?: boolean;
  /** Set if it changed a value after a wait, during which another call read the old value. It may follow the fact. */
  readonly isLateWrite?: true;
  /** Set if other code changed the state while it waited, and the note says how. */
  readonly isWait?: boolean;
  /** The change or action that matters, as a note. */
  readonly note?: string | undefined;
}

/** What each kind of dependence adds to a path. The values were chosen on the gallery of faulty files. */
export const COST = {
  /** From a read to the write of a variable or a field, and from a message to its sender. */
  value: 1,
  /** From a call to the helper's `return`, and from a counter to its first value. */
  result: 0.5,
  /** Added for a value that only selects an item, and for any value if it matters more that the statement ran. */
  indirect: 1,
  /** Added for each further write, guard or missed chance. */
  further: 0.75,
  /** From a read to the guard that kept a field or a variable from being written. */
  missedWrite: 1.5,
  missedAssignment: 2.5,
  /** From a read of a collection to a guard at which an earlier event was ignored. */
  droppedItem: 1.5,
  /** The start at an early exit that a handler passed before it did the wrong thing, and for each earlier one. */
  passedCheck: 2.25,
  furtherCheck: 0.25,
  /** Added if a guard only skipped a call of a helper, or if a statement left the field unchanged. */
  weakChance: 2,
  /** The start at the second best guard, if something is missing. */
  secondStart: 2.5,
  /** From a statement to its guard: if the guard chose the outcome, if the statement acts, and otherwise. */
  decidingGuard: 0.75,
  actionGuard: 1.25,
  guard: 2.5,
  /** Added for an early exit that was not taken. */
  exit: 0.25,
  /** From a helper's action to the helper's call: if the action should not have happened, and otherwise. */
  decidingCaller: 1,
  caller: 3,
  wait: 1,
  /** The share of its cost that a link has if it only passes a value on. */
  passingShare: 0.3,
  max: 8,
} as const;

/** Whether a step only hands a value on, as `const { term } = message` and `return result` do. */
export function passesOn({ step, expression = step.statement.expression, note, skipped }: Link): boolean {
  const { kind, variables } = step.statement;
  if (note !== undefined || skipped || kind === 'condition') return false;
  if (!expression || kind === 'subject' || (kind === 'definition' && !variables)) return true;
  const { operator, calls } = { ...expression, ...operandOf(step, expression) };
  if (expression.kind === 'call') return operator === 'sign' || (operator === '' && calls !== undefined);
  return (
    expression.kind === 'name' &&
    (kind !== 'definition' || operator === undefined || operandOf(step, expression)?.path !== undefined)
  );
}
