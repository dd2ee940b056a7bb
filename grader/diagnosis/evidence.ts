import { decode } from '../harness/kernel/codec.ts';
import type { Failure } from '../harness/suite/outcome.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { isNotWritten } from '../results/is-not-written.ts';
import type { Cause, TaskResult } from '../results/model.ts';
import { causeIn } from './cause.ts';
import { speakerIn } from '../harness/protocol/known.ts';
import type { Shown, TestTrace, WrongRow } from '../harness/protocol/readings.ts';
import { protocols } from '../protocols/index.ts';
import type { ThrownError } from '../harness/cluster/fault.ts';
import { isEqual } from '../harness/kernel/plain.ts';
import { matchesSummary, matchesText, parseRowText, type TextFilter } from './text-evidence.ts';

/** What each protocol reads out of its own runs, put together. */
type Readings = ReadingsOf<(typeof protocols)[number]> extends (all: infer All) => void ? All : never;
type ReadingsOf<Protocol> = Protocol extends { readonly telling: { readonly read: (shown: Shown) => infer Own } }
  ? (own: Own) => void
  : never;

/** What a run of one task's tests shows, as the signs of a mistake read it. */
export interface Evidence extends Readings {
  /** Rows of tables that came out wrong: all, or those of which all of this is true. */
  readonly rows: (where?: RowFilter) => readonly WrongRow[];
  /** Whether the test of this name ended with something to learn from: a wrong answer, or an error of the code. */
  readonly failed: (test: string) => boolean;
  readonly passed: (test: string) => boolean;
  /** Whether some test ended because this rule broke, such as `LC`. */
  readonly broke: (rule: string) => boolean;
  /** Whether a simulation failed in a scenario with this tag. */
  readonly failedScenario: (tag: string) => boolean;
  /** The errors that ended tests, except those reported as a finding. */
  readonly errors: readonly ThrownError[];
  /** Whether the message of such an error matches. This depends on wording: prefer `errors`. */
  readonly threw: (words: RegExp) => boolean;
  /** Whether some test ended with this finding, such as `G-NONDET`. */
  readonly found: (finding: string) => boolean;
  /** The function at fault, and what it did where the reference does something else; undefined where that isn't known. */
  readonly cause: Cause | undefined;
}

/** A row must meet every given condition. A list means "any of these". */
export interface RowFilter extends TextFilter {
  /** The exact name of a test. */
  readonly test?: string;
  readonly tag?: string | readonly string[];
  readonly withoutTag?: string | readonly string[];
  readonly kind?: string | readonly string[];
  /** Also matches nested paths: `promised` matches `promised.round`. */
  readonly field?: string | readonly string[];
  /** Details that must have exactly these values. */
  readonly details?: WrongRow['details'];
}

/**
 * Reads what failed. Undefined where nothing can be learned: all passed, the file could not be
 * loaded or is not written yet, or every failing test was stopped from outside.
 */
export function readEvidence({ task, tests, problem }: TaskResult): Evidence | undefined {
  const failures = tests.flatMap(({ name, verdict, failure }) =>
    failure && !isOfAnother(failure, task) && (verdict === 'fail' || verdict === 'learner-error')
      ? [{ test: name, verdict, failure }]
      : [],
  );
  if (problem || failures.length === 0 || failures.some(({ failure }) => failure.atLoad)) return undefined;
  const rows = failures.flatMap(({ test, failure }) => rowsOf(test, failure));
  // An unwritten function causes meaningless failures, even if the first failing row is about another one.
  if (failures.some(isNotWritten) || rows.some(({ kind }) => kind === 'not-written')) return undefined;
  const thrown = failures.flatMap(({ verdict, failure }) =>
    verdict === 'learner-error' && !failure.finding ? [failure] : [],
  );
  const all = failures.flatMap(({ test, failure }): TestTrace[] => {
    const events = failure.trace === undefined ? [] : (decode(failure.trace) as readonly TraceEvent[]);
    return isEvidence(failure, events) ? [[test, events]] : [];
  });
  const readings = protocols.map((protocol) => {
    if (!('telling' in protocol)) return {};
    const { telling } = protocol;
    return telling.read({ traces: all.filter(([, events]) => speakerIn(events) === telling), rows });
  });
  return {
    ...(Object.assign({}, ...readings) as Readings),
    rows: (where = {}) => rows.filter((row) => fits(row, where)),
    failed: (test) => failures.some((one) => one.test === test),
    passed: (test) => tests.some(({ name, verdict }) => name === test && verdict === 'pass'),
    broke: (rule) => failures.some(({ failure }) => failure.rule?.id === rule),
    failedScenario: (tag) => failures.some(({ failure }) => failure.tags?.includes(tag)),
    errors: thrown.flatMap(({ error }) => error ?? []),
    threw: (words) => matchesSummary(thrown, words),
    found: (finding) => failures.some((one) => one.failure.finding === finding),
    cause: causeIn({ task, tests }),
  };
}

/** Not the end of a longer run, before which anything may have happened, nor one that went right until it was repeated: these are there to be looked at. */
function isEvidence({ finding }: Failure, [begin]: readonly TraceEvent[]): boolean {
  return begin !== undefined && !(begin.kind === 'begin' && begin.after) && finding !== 'G-HIDDEN-STATE';
}

/** In a capstone another task's part may be at fault, and then this task's mistakes don't explain it. */
function isOfAnother({ culprits }: Failure, task: string): boolean {
  return culprits !== undefined && !culprits.includes(task);
}

function rowsOf(test: string, { rows = [] }: Failure): WrongRow[] {
  return rows.map((row) => {
    const text = parseRowText(row);
    const { tags = [], inputs = text.inputs, mismatch } = row;
    const { kind = text.kind, field = '', details = {}, actual = text.value, expected = text.should } = mismatch ?? {};
    return { ...text, test, tags, inputs, kind, field, details, value: actual, should: expected };
  });
}

function fits(row: WrongRow, { test, tag, withoutTag = [], kind, field, details = {}, ...text }: RowFilter): boolean {
  const hasTag = (one: string): boolean => row.tags.includes(one);
  return (
    matchesAny(test, (one) => one === row.test) &&
    matchesAny(tag, hasTag) &&
    !matchesAny(withoutTag, hasTag) &&
    matchesAny(kind, (one) => one === row.kind) &&
    matchesAny(field, (one) => row.field === one || row.field.startsWith(`${one}.`)) &&
    Object.entries(details).every(([key, value]) => isEqual(row.details[key], value)) &&
    matchesText(row, text)
  );
}

/** An absent condition matches everything. */
function matchesAny(wanted: string | readonly string[] | undefined, matches: (one: string) => boolean): boolean {
  return wanted === undefined || [wanted].flat().some(matches);
}
