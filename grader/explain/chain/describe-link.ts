import { operandOf, type ExecutionGraph, type Step } from './execution-graph.ts';
import { fieldOf, type Link } from './link.ts';

/** The line of a statement that has the value which matters, and that value. */
export interface LinkText {
  readonly line: number;
  readonly note: string | undefined;
}

/** A note gets a second part only if both fit on two lines of a terminal. */
const NOTE_LENGTH_MAX = 120;
const WAIT_CHANGES_MAX = 2;

export function describeLink(graph: ExecutionGraph, link: Link): LinkText {
  const { step, skipped, expression } = link;
  const { statement, summary, summaryLine = statement.line, oddity, changes, actions } = step;
  if (skipped) return { line: summaryLine, note: summary };
  const field = fieldOf(link);
  const value = field && operandOf(step, field)?.text;
  const effect = changes[0]?.text ?? actions[0]?.text;
  // `return true` and a loop's header need no note.
  const isEvident =
    (statement.kind === 'return' && statement.expression?.kind === 'constant') ||
    (statement.kind === 'subject' && statement.isLoop);
  const whole = isEvident
    ? link.note
    : (link.note ?? (statement.kind === 'action' ? (effect ?? summary) : (summary ?? effect)));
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

export function describeWait({ changesMeanwhile }: Step): string {
  const texts = new Set(changesMeanwhile.map(({ text }) => text));
  return `while it waits, ${[...texts].slice(0, WAIT_CHANGES_MAX).join(' and ')}`;
}
