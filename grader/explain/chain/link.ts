import { expressionsIn, inEvaluationOrder, type Expression, type Statement } from '../recorder/statements.ts';
import { operandOf, type Step } from './execution-graph.ts';

/** A step that bears on the failure, and the part of it that does. */
export interface Link {
  readonly step: Step;
  /** The part of the statement that matters, if not all of it. */
  readonly expression?: Expression | undefined;
  /** The part of its value that matters. For a function's header or a pattern, the first name is the variable's. */
  readonly fields?: readonly string[];
  /** For a guard: the statement that it kept from running. */
  readonly skipped?: Statement | undefined;
  /** Set if nothing that the step depends on matters. */
  readonly isEnd?: boolean;
  /** Set if what matters is that the step ran, more than its values. */
  readonly isOccurrence?: boolean;
  /** Set for a guard if a value matters, and for a value if it matters that the statement ran. It counts as several links. */
  readonly isIndirect?: boolean;
  /** The change or action that matters, as a note. */
  readonly note?: string | undefined;
}

/** A link that was reached from a failure. */
export interface ReachedLink extends Link {
  /** The link whose step depends on this one. */
  readonly parent?: ReachedLink;
  /** How many links lie between it and the start, apart from those that only pass a value on. */
  readonly distance: number;
  /** Set if the link explains another outcome of the call, and not the wrong value. */
  readonly isOutcome?: true;
}

/** Whether a step only hands a value on, as `const { term } = message` and `return result` do. */
export function passesOn(link: Link): boolean {
  const { step, expression = step.statement.expression, note, skipped } = link;
  const { kind, variables } = step.statement;
  if (note !== undefined || skipped || kind === 'condition' || fieldOf(link)) return false;
  if (!expression || kind === 'subject' || (kind === 'definition' && !variables)) return true;
  const { operator, calls } = { ...expression, ...operandOf(step, expression) };
  if (expression.kind === 'call') return operator === 'sign' || (operator === '' && calls !== undefined);
  return (
    expression.kind === 'name' &&
    (kind !== 'definition' || operator === undefined || operandOf(step, expression)?.path !== undefined)
  );
}

/** Whether a step computes an argument of its call, as `vote(isValid ? id : null)` does. */
export function isComputedCall({ statement }: Step): boolean {
  return expressionsIn(statement).some(
    ({ kind }) => kind === 'logic' || kind === 'comparison' || kind === 'arithmetic',
  );
}

/** Returns the innermost field of an object literal that the link is about. */
export function fieldOf({ step, expression = step.statement.expression, fields = [] }: Link): Expression | undefined {
  let found: Expression | undefined;
  for (const field of fields) {
    const outer = found ?? expression;
    const inner = outer && inEvaluationOrder(outer).findLast(({ key }) => key === field);
    if (!inner) break;
    found = inner;
  }
  return found;
}

/** Whether a step is a check that let the call go on, such as an early exit that was not taken. */
export function isPassedCheck({ step, skipped }: Link): boolean {
  return step.statement.kind === 'condition' && step.isTruthy === false && !skipped;
}
