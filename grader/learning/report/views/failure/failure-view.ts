import { pathIn } from '../../../../base/system/relative-paths.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import type { HistoryDiagram } from '../../../../explain/diagram/history-diagram.ts';
import { ValueNames } from '../../../../explain/diagram/value-names.ts';
import type { Failure } from '../../../../explain/failure.ts';
import { isTimed, logRows, timeColumn, type LogRow } from '../../../../explain/transcript/event-log.ts';
import { isElective, shortId, slugOf } from '../../../../grading/workbook/task-names.ts';
import type { FailedRow } from '../../../../harness/suite/failure-facts.ts';
import type { Rule } from '../../../../harness/trace/checker.ts';
import { escapeDeep } from '../../diagram/escape-deep.ts';
import { historyView } from './history-view.ts';
import { readableText } from '../../../../explain/transcript/quoted-values.ts';
import { citeRule, citeRuleWithId } from './rule-text.ts';
import { describeDifference } from './difference.ts';

/** The view model of a test failure, with the most informative fields first. */
export interface FailureView {
  readonly summary: string;
  readonly facts: readonly Fact[];
  /** For a table test, the failed rows after the first. */
  readonly others: readonly OtherRow[];
  /** The client history of a linearizability violation, otherwise null. */
  readonly history: HistoryDiagram | null;
  /** Servers, seed and length of the run; empty for a table test. */
  readonly runSize: string;
  readonly schedule: readonly (LogRow & { readonly time: string })[];
  /** Whether the schedule's events have times. A table row's calls don't. */
  readonly isTimed: boolean;
  readonly output: readonly string[];
}

export interface Fact {
  readonly label: string;
  readonly text: string;
  /** Whether `text` is a code value or file location rather than prose. */
  readonly isCode: boolean;
  /** What a page shows instead, if `text` has an id. A page omits the fact if it is only an id. */
  readonly textWithoutId?: string;
  readonly isId?: true;
}

/** An additional failed row. Unknown values are empty strings. */
export interface OtherRow {
  readonly name: string;
  readonly got: string;
  readonly expected: string;
}

export const DURING_LABEL = 'During';

export function failureView(failure: Failure, root: string): FailureView {
  const schedule = escapeDeep(logRows(failure.eventLog)).map((event) => ({
    ...event,
    time: timeColumn(event.at).trim(),
  }));
  return {
    summary: escapeText(readableText(failure.summary)),
    facts: factsOf(failure, root),
    others: (failure.rows ?? []).slice(1).map(otherRow),
    history: failure.history ? historyView(failure.history) : null,
    runSize: runSizeOf(failure),
    schedule,
    isTimed: isTimed(schedule),
    output: (failure.output ?? []).map(escapeText),
  };
}

export function formatSourceLocation({ file, line, column }: NonNullable<Failure['location']>, root: string): string {
  return escapeText(`${pathIn(root, file)}:${line}:${column}`);
}

/** `during` names the failing row or scenario, and `finding` is a defect code such as `NOT-WRITTEN`. */
function factsOf(failure: Failure, root: string): readonly Fact[] {
  const { during, rows = [], rule, purpose, finding, location, culprits } = failure;
  const { got, expected } = describeDifference((failure.got === undefined ? undefined : rows[0]) ?? failure);
  // A run's transcript below has the digests, and an example has their names.
  const { rename } = new ValueNames([], rows.length > 0 ? failure.valueNames : []);
  const others = rows.length > 1 ? ` (and ${plural(rows.length - 1, 'other example')})` : '';
  return [
    ...fact(DURING_LABEL, during === undefined ? undefined : during + others, false),
    ...(rule && purpose === undefined ? [ruleFact(rule)] : []),
    ...fact('Finding', finding, false).map((one): Fact => ({ ...one, isId: true })),
    ...fact('Got', got && rename(got), true),
    ...fact('Expected', expected && rename(expected), true),
    ...fact('At', location && formatSourceLocation(location, root), true),
    ...fact('Cause', culprits && describeCulprits(culprits), false),
  ];
}

/** Names the tasks at fault in a test that combines the learner's solutions to several tasks. */
export function describeCulprits(tasks: readonly string[]): string {
  const parts = tasks.map((task) => (isElective(task) ? task : `${shortId(task)} (${slugOf(task)})`)).join(' or to ');
  return `your solution to ${parts}: all these runs pass if the reference solution replaces it`;
}

function fact(label: string, text: string | undefined, isCode: boolean): readonly Fact[] {
  return text === undefined ? [] : [{ label, text: escapeText(text), isCode }];
}

function ruleFact(rule: Rule): Fact {
  return {
    label: 'Rule',
    text: escapeText(citeRuleWithId(rule)),
    textWithoutId: escapeText(citeRule(rule)),
    isCode: false,
  };
}

function otherRow(row: FailedRow): OtherRow {
  const { got = '', expected = '' } = describeDifference(row);
  return { name: escapeText(row.name), got: escapeText(got), expected: escapeText(expected) };
}

function runSizeOf(failure: Failure): string {
  const { servers, seed, states } = failure;
  const parts = [
    servers !== undefined && plural(servers, 'server'),
    seed !== undefined && `seed ${seed}`,
    lengthOf(failure),
    states !== undefined && `found after ${plural(states, 'explored state')}`,
  ];
  return parts.filter((part) => part !== false && part !== '').join(', ');
}

function lengthOf({ event, events, shrunkFrom }: Failure): string {
  if (events === undefined) return '';
  if (shrunkFrom !== undefined && shrunkFrom !== events)
    return `shrunk from ${plural(shrunkFrom, 'event')} to ${events}`;
  return `${event === undefined ? '' : `step ${event} of `}${plural(events, 'event')}`;
}

/**
 * Whether the failure comes from a cluster run. Times alone don't show that, because a table row may take a trace as
 * input.
 */
export function isRun(view: FailureView): boolean {
  return view.isTimed && view.runSize !== '';
}
