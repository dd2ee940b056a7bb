import { isEqual } from '../../harness/kernel/plain.ts';
import { joinNotes, valueFact } from '../recorder/call-path.ts';
import { expressionsIn, inEvaluationOrder, type Expression, type Statement } from '../recorder/statements.ts';
import { operandOf, type Step, type ExecutionGraph } from './execution-graph.ts';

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

/** The line of a statement that has the value which matters, and that value. */
export interface LinkText {
  readonly line: number;
  readonly notes: readonly string[];
}

function asNotes(note: string | undefined): readonly string[] | undefined {
  return note === undefined ? undefined : [note];
}

/** A note gets a second part only if both fit on two lines of a terminal. */
const NOTE_LENGTH_MAX = 120;
const WAIT_CHANGES_MAX = 2;

export function describeLink(graph: ExecutionGraph, link: Link): LinkText {
  const { step, skipped, expression } = link;
  const { statement, summary, summaryLine = statement.line, oddity, changes, actions } = step;
  if (skipped) return { line: summaryLine, notes: summary ?? [] };
  const field = fieldOf(link);
  const value = field && operandOf(step, field)?.text;
  const effect = asNotes(changes[0]?.text ?? actions[0]?.text);
  // `return true` and a loop's header need no note.
  const isEvident =
    (statement.kind === 'return' && statement.expression?.kind === 'constant') ||
    (statement.kind === 'subject' && statement.isLoop);
  const own = statement.kind === 'action' ? (effect ?? summary) : (summary ?? effect);
  const whole = asNotes(link.note) ?? (isEvident ? undefined : own);
  const outcome = value === undefined ? (whole ?? []) : [valueFact(field?.key ?? '', value)];
  const line = (value === undefined ? expression : field)?.line ?? summaryLine;
  // The line may also have the test that led to the statement, or a callback that met an odd value.
  const [guard] = graph
    .guardsOf(step)
    .filter((one) => one.statement.line === line && one.statement.kind === 'condition');
  const callback = graph.steps.find((one) => one.caller === step && one.statement.line === line && one.oddity);
  const reason = oddity ?? callback?.oddity ?? guard?.summary ?? [];
  const both = [...reason, ...outcome];
  const isShown =
    !isEqual(reason, outcome) && (!isEqual(reason, guard?.summary) || joinNotes(both).length <= NOTE_LENGTH_MAX);
  return { line, notes: isShown ? both : outcome };
}

export function describeWait({ changesMeanwhile }: Step): string {
  const texts = new Set(changesMeanwhile.map(({ text }) => text));
  return `while it waits, ${[...texts].slice(0, WAIT_CHANGES_MAX).join(' and ')}`;
}
