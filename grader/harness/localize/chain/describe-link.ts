import type { LineRole } from '../path/call-path.ts';
import { inEvaluationOrder, type Expression } from '../path/statements.ts';
import { operandOf, type ExecutionGraph } from './execution-graph.ts';
import type { Link } from './link.ts';

/** The line of a statement that has the value which matters, and that value. */
export interface LinkText {
  readonly line: number;
  readonly note: string | undefined;
}

/** A note gets a second part only if both fit on one line of a terminal. */
const NOTE_LENGTH_MAX = 66;

export function describeLink(graph: ExecutionGraph, link: Link): LinkText {
  const { step, skipped, expression } = link;
  const { statement, summary, summaryLine = statement.line, oddity, changes, actions } = step;
  if (skipped) return { line: summaryLine, note: [summary, consequenceOf(link)].filter(Boolean).join(', so ') };
  const field = fieldOf(link);
  const value = field && operandOf(step, field)?.text;
  const effect = changes[0]?.text ?? actions[0]?.text;
  const whole = link.note ?? (statement.kind === 'action' ? (effect ?? summary) : (summary ?? effect));
  const outcome = value === undefined ? whole : `${field?.key} is ${value}`;
  const line = (value === undefined ? expression : field)?.line ?? summaryLine;
  // The line may also have the test that led to the statement, or a callback that met an odd value.
  const [guard] = graph
    .guardsOf(step)
    .filter((one) => one.statement.line === line && one.statement.kind === 'condition');
  const callback = graph.steps.find((one) => one.caller === step && one.statement.line === line && one.oddity);
  const reason = oddity ?? callback?.oddity ?? guard?.summary;
  const isShown =
    reason !== outcome && (reason !== guard?.summary || `${reason}; ${outcome}`.length <= NOTE_LENGTH_MAX);
  return { line, note: [isShown && reason, outcome].filter(Boolean).join('; ') || undefined };
}

export function roleOf(
  graph: ExecutionGraph,
  { step, skipped, isFromEarlierEvent, isLateWrite, isWait }: Link,
): LineRole | undefined {
  if (step.oddity !== undefined) return 'uses-undefined';
  if (isLateWrite) return 'writes-late';
  if (skipped) return 'skips';
  if (isWait && graph.isInterrupted(step)) return 'is-interrupted';
  if (isFromEarlierEvent) return 'leaves-value';
  return step.statement.kind === 'condition' && step.isTruthy !== undefined ? 'passes' : undefined;
}

/** Returns the field of an object literal that the link is about. */
function fieldOf({ step, expression = step.statement.expression, fields = [] }: Link): Expression | undefined {
  return expression && fields.length > 0
    ? inEvaluationOrder(expression).findLast(({ key }) => key === fields[0])
    : undefined;
}

function consequenceOf({ step: { statement, isTruthy }, skipped }: Link): string | undefined {
  // The header of a `switch` doesn't say which cases ran, and a wait that never ends has its own note.
  if (!skipped || statement.kind === 'subject' || isTruthy === undefined) return undefined;
  if (statement.isLoop || skipped.offset < statement.offset) return 'the loop ends';
  return skipped.line > statement.lastLine ? `line ${skipped.line} is skipped` : 'the rest is skipped';
}
