import { decode } from '../../harness/kernel/json.ts';
import { attempt } from '../../explain/attempt.ts';
import type { Failure } from '../../explain/failure.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { isTail } from '../../explain/transcript/trace-tail.ts';
import { failedTestsOf } from '../results/counterexample.ts';
import type { Cause, TaskResult } from '../results/model.ts';
import { presentationOfTrace } from '../../harness/protocol/registry.ts';
import type { ObservationInput, TestTrace, WrongRow } from '../../harness/protocol/observations.ts';
import { protocols, type DeclaredProtocol } from '../../protocols/index.ts';
import type { ThrownError } from '../../harness/cluster/code-error.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import { matchesText, type TextFilter } from './row-text.ts';

/** The facts that protocols derive from failing tests, as the intersection of all protocols' types. */
type Observations = ObservationConsumer<DeclaredProtocol> extends (traces: infer All) => void ? All : never;
/** Maps a protocol to a function that accepts its observations. */
type ObservationConsumer<Protocol> = Protocol extends {
  readonly presentation: { readonly observe: (input: ObservationInput) => infer Observed };
}
  ? (observed: Observed) => void
  : never;

/** The facts about one task's test run, which the predicates (signals) of a catalogued mistake can query. */
export interface Evidence extends Observations {
  /** The failed table-test rows that match every field of the filter. */
  readonly rows: (where?: RowFilter) => readonly WrongRow[];
  /**
   * Whether the test with this name ended with a wrong result or an error in the graded code.
   * Timeouts and crashes don't count.
   */
  readonly failed: (test: string) => boolean;
  readonly passed: (test: string) => boolean;
  /** Selects the rows or observations that come from this test, as in `restarts.some(inTest('recovers'))`. */
  readonly inTest: (test: string) => (observed: { readonly test: string }) => boolean;
  /** Whether any test failed by violating the rule with this id, such as `LC` (Leader Completeness). */
  readonly broke: (rule: string) => boolean;
  /** Whether a simulation failed in a scenario with this tag. */
  readonly failedScenario: (tag: string) => boolean;
  /** The errors that ended tests, except those reported as a finding (see `found`). */
  readonly errors: readonly ThrownError[];
  /** Whether the message of such an error matches. This depends on wording: prefer `errors`. */
  readonly threw: (pattern: RegExp) => boolean;
  /** Whether some test ended with this finding: a general defect, such as `G-NONDET` for nondeterminism. */
  readonly found: (finding: string) => boolean;
  /** The function at fault and how it differs from the reference solution; undefined if unknown. */
  readonly cause: Cause | undefined;
}

/** A row must meet every given condition. A list means "any of these". */
export interface RowFilter extends TextFilter {
  /** The exact name of a test. A row's own `test` may be an earlier name, so compare that with `inTest`. */
  readonly test?: string;
  /** Besides its own tags, a row has `overlapping-calls` if one of its calls may begin before an earlier one ends. */
  readonly tag?: string | readonly string[];
  readonly withoutTag?: string | readonly string[];
  readonly kind?: string | readonly string[];
  /** The field whose value was wrong. Also matches nested paths: `promised` matches `promised.round`. */
  readonly field?: string | readonly string[];
  /** Details that must have exactly these values. */
  readonly details?: WrongRow['details'];
}

/**
 * Collects evidence from a task's failures, except those at a stub. Returns undefined if there are none, the file
 * failed to load, or every failing test was aborted.
 */
export function readEvidence({ task, tests, problem, cause }: TaskResult): Evidence | undefined {
  const failures = failedTestsOf({ tests }).flatMap(({ name, verdict, failure }) =>
    !blamesOtherTask(failure, task) && (verdict === 'fail' || verdict === 'learner-error')
      ? [{ test: name, verdict, failure }]
      : [],
  );
  if (problem || failures.length === 0 || failures.some(({ failure }) => failure.kind === 'load')) return undefined;
  const rows = failures
    .flatMap(({ test, failure }) => wrongRowsOf(test, failure))
    .filter(({ kind }) => kind !== 'not-written');
  const thrown = failures.flatMap(({ verdict, failure }) =>
    verdict === 'learner-error' && !failure.finding ? [failure] : [],
  );
  // A run that failed only when repeated is stored only for display.
  const stored = failures.flatMap(({ test, failure: { trace, kind } }): TestTrace[] => {
    const events = trace === undefined || kind === 'divergence' ? [] : (decode(trace) as readonly TraceEvent[]);
    return events.length > 0 ? [[test, events]] : [];
  });
  const observations = protocols.map(({ presentation }) => {
    const endings = stored.filter(([, events]) => presentationOfTrace(events) === presentation);
    const traces = endings.filter(([, events]) => !isTail(events));
    // Observers rely on the contract's types, so malformed data leaves them with nothing to report.
    return (
      attempt(() => presentation?.observe?.({ traces, endings })) ??
      presentation?.observe?.({ traces: [], endings: [] })
    );
  });
  const nameOf = (test: string): string =>
    (tests.find(({ name }) => name === test) ?? tests.find(({ title }) => title === test))?.name ?? test;
  return {
    ...(Object.assign({}, ...observations) as Observations),
    rows: ({ test, ...where } = {}) =>
      rows.filter((row) => matchesAny(test, (one) => nameOf(one) === row.test) && matchesFilter(row, where)),
    failed: (test) => failures.some((one) => one.test === nameOf(test)),
    passed: (test) => tests.some(({ name, verdict }) => name === nameOf(test) && verdict === 'pass'),
    inTest: (test) => (observed) => observed.test === nameOf(test),
    broke: (rule) => failures.some(({ failure }) => failure.rule?.id === rule),
    failedScenario: (tag) => failures.some(({ failure }) => failure.tags?.includes(tag)),
    errors: thrown.flatMap(({ error }) => error ?? []),
    threw: (pattern) => thrown.some(({ summary }) => pattern.test(summary)),
    found: (finding) => failures.some((one) => one.failure.finding === finding),
    cause,
  };
}

/**
 * A test that combines the learner's solutions to several tasks lists the tasks at fault in `culprits`. If this task is
 * not among them, its mistakes can't explain the failure.
 */
function blamesOtherTask({ culprits }: Failure, task: string): boolean {
  return culprits !== undefined && !culprits.includes(task);
}

function wrongRowsOf(test: string, { rows = [] }: Failure): WrongRow[] {
  return rows.map((row) => {
    const { name, got = '', about = '', tags = [], inputs = {}, mismatch } = row;
    const { kind = '', field = '', details = {}, actual, expected } = mismatch ?? {};
    return { name, got, about, test, tags, inputs, kind, field, details, value: actual, should: expected };
  });
}

function matchesFilter(
  row: WrongRow,
  { tag, withoutTag = [], kind, field, details = {}, ...text }: Omit<RowFilter, 'test'>,
): boolean {
  const hasTag = (one: string): boolean => row.tags.includes(one);
  return (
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
