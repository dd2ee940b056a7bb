import { isEndlessLoop } from '../../cluster/code-error.ts';
import type { CodeHost, Instance, PureCall } from '../../cluster/code-host.ts';
import { toBoundedJson } from '../../kernel/json.ts';
import { canonicalText, frozenCopy, isEqual, isRecord, thawedCopy } from '../../kernel/plain.ts';
import { nodeFactoryOf } from '../../protocol/registry.ts';
import { contrastValues, differencesOf, listSides } from '../../protocol/value-differences.ts';
import { abridgedValue, sortedValueText, valueText } from '../../protocol/value-text.ts';
import type { Rule } from '../../trace/checker.ts';
import type { StateCopy } from '../../trace/events.ts';
import { wrong } from '../../trace/wrong-fact.ts';
import type { Focus } from '../failed-case.ts';
import type { DivergenceFacts, FailedRow, FailureFacts, CheckFacts, RowFacts } from '../failure-facts.ts';
import { NodeFixture, type Call } from '../fixture.ts';
import { mapInBatches } from '../in-batches.ts';
import type { MonitoredCodeHost } from '../monitored-code-host.ts';
import type { Pace } from '../pace.ts';
import { splitProblem, type Mismatch, type Problem } from '../problem.ts';
import { Placeholder, tagsOf, type CallOutcome, type Row, type RowOutcome } from '../row.ts';
import { locateWrongStep, requireCheckResult } from '../steps.ts';
import type { SuiteRun } from '../suite-run.ts';
import { HostTerminated, RowCheckError, TestFailure, failureOfFault } from '../test-failure.ts';
import { reasonFor, summarizeUnexplained } from './unexplained.ts';

/** A table-driven test of one rule. Each row is a test case: an initial state, calls and expectations. */
export interface Table<State extends object = object> {
  readonly rule: Rule;
  readonly rows: readonly Row<State>[];
  /**
   * Skips the second pass, which detects data stored outside the node's state. For slow rows whose functions other
   * tables already cover.
   */
  readonly once?: true;
}

const fiveServers: readonly string[] = ['S1', 'S2', 'S3', 'S4', 'S5'];

/**
 * Creates `table`, which runs the rows in order, then in reverse in a second module instance to detect hidden state.
 */
export function defineTable(suiteRun: SuiteRun) {
  return async function table<State extends object = object>({ rule, rows: input, once }: Table<State>): Promise<void> {
    if (suiteRun.skipsLeadingTables) return;
    // The state's type matters only to the suite.
    const rows = input as unknown as readonly Row[];
    // Load two separate copies (instances) of the submission, one per pass.
    const host = await suiteRun.loader.loadSubmission([0, 1]);
    const outcomes = new Map<Row, readonly CallOutcome[]>();
    const first = await runRows(suiteRun, host, 0, rows, rule, outcomes);
    const { pace } = suiteRun.paceChooser;
    const repeatOf = (row: Row) => async (otherHost: CodeHost, calls: CallOutcome[]) =>
      checkRow(row, await runRow(suiteRun, otherHost, 0, row, rule, calls, pace), rule);
    const failureOf = (failed: TestFailure, facts: Pick<RowFacts, 'rows'> & Partial<RowFacts>): TestFailure => {
      const row = rows[first.indexOf(failed)] as Row;
      const focus = failed instanceof RowFailure ? failed.focus : undefined;
      const isUnchecked = !(failed instanceof RowFailure) && failed.failure.finding !== 'NOT-WRITTEN';
      const unexplained =
        failed instanceof RowFailure
          ? summarizeUnexplained({ row, mismatch: failed.mismatch, callNumber: focus?.callNumber, rows, outcomes })
          : undefined;
      return new TestFailure(
        failed.verdict,
        {
          ...(failed.failure as CheckFacts),
          kind: 'row',
          ...unexplained,
          ...((isUnchecked || unexplained) && { purpose: row.because }),
          ...facts,
        },
        { kind: 'row', row, table: { rows, outcomes: outcomes.get(row) ?? [], focus, repeat: repeatOf(row) } },
      );
    };
    const last = first.at(-1);
    if (isEndlessRow(last)) throw failureOf(last, { rows: failedRows([rows[first.length - 1] as Row], [last]) });
    const second = once ? first : alignReversed(await runRows(suiteRun, host, 1, rows.toReversed(), rule), first);
    // Check for hidden state first: results that depend on earlier rows are meaningless.
    const differing = rows.findIndex((_, i) => !isEqual(toComparable(first[i]), toComparable(second[i])));
    if (differing >= 0) {
      const isFirstPass = first[differing] instanceof TestFailure;
      const pass = isFirstPass ? rows.slice(0, differing + 1) : rows.slice(differing).toReversed();
      // A pass's first row has no earlier one that could have left data behind, so it runs twice.
      const upToRow = pass.length > 1 ? pass : [...pass, ...pass];
      const repeat = async (otherHost: CodeHost): Promise<void> => {
        for (const row of upToRow) await repeatOf(row)(otherHost, []).catch(ignoreFailure);
      };
      throw new TestFailure(
        'learner-error',
        {
          kind: 'divergence',
          summary:
            'The same call on the same state gave different results: your code keeps data outside the state, for example in a module-level variable.',
          finding: 'G-HIDDEN-STATE',
          during: (rows[differing] as Row).name,
          ...describePasses(first[differing], second[differing]),
        },
        { kind: 'divergent-rows', repeat },
      );
    }
    const failures = first.filter((result) => result instanceof TestFailure);
    const shown = failures.find(({ failure }) => failure.finding !== 'NOT-WRITTEN') ?? failures[0];
    const passed = rows.filter((_, i) => !(first[i] instanceof TestFailure));
    // Only the first failure is shown in detail. The list of failed rows helps diagnosis.
    if (shown)
      throw failureOf(shown, {
        ...(host.isMuted && (await outputOf(suiteRun, host, rows[first.indexOf(shown)] as Row, rule))),
        ...passedCallsOf(shown.failure, passed),
        rows: failedRows(rows, first),
        rowCount: rows.length,
      });
    suiteRun.record.addRun(rows.length, { rows: rows.length });
  };
}

function ignoreFailure(thrown: unknown): void {
  if (!(thrown instanceof TestFailure)) throw thrown;
}

/** Repeats a failing row whose prints may have been dropped, and returns them. */
async function outputOf(
  suiteRun: SuiteRun,
  host: MonitoredCodeHost,
  row: Row,
  rule: Rule,
): Promise<Pick<FailureFacts, 'output'>> {
  const [again] = await host.withOutput(() => runRows(suiteRun, host, 0, [row], rule));
  return again instanceof TestFailure && again.failure.output ? { output: again.failure.output } : {};
}

function isEndlessRow(outcome: unknown): outcome is TestFailure {
  return outcome instanceof TestFailure && isEndlessLoop(outcome.failure);
}

/** Restores the order of the second pass. Rows that it didn't reach keep their first outcome. */
function alignReversed(reversed: readonly unknown[], first: readonly unknown[]): readonly unknown[] {
  return [...first.slice(0, first.length - reversed.length), ...reversed.toReversed()];
}

/** Returns each row's outcome or failure, up to the first endless loop. `outcomes` receives the calls of failing rows. */
async function runRows(
  suiteRun: SuiteRun,
  host: MonitoredCodeHost,
  instance: Instance,
  rows: readonly Row[],
  rule: Rule,
  outcomes?: Map<Row, readonly CallOutcome[]>,
): Promise<unknown[]> {
  let done = 0;
  return mapInBatches(
    rows,
    host.width,
    async (row) => {
      // Rows can be slow, so send a heartbeat for each.
      suiteRun.reporter.progress(done++, rows.length);
      host.during = row.name;
      const calls: CallOutcome[] = [];
      try {
        const outcome = await runRow(suiteRun, host, instance, row, rule, calls);
        checkRow(row, outcome, rule);
        return outcome.calls.map(({ result, state }) => ({ result, state }));
      } catch (thrown) {
        outcomes?.set(row, calls);
        if (thrown instanceof TestFailure && !(thrown instanceof HostTerminated)) return thrown;
        throw thrown;
      }
    },
    isEndlessRow,
  );
}

/** Converts a row's outcome or failure to plain data, for comparing the two passes. */
function toComparable(outcome: unknown): unknown {
  return outcome instanceof TestFailure ? describeFailure(outcome) : outcome;
}

/** Describes a row's different outcomes in the two passes. */
function describePasses(first: unknown, second: unknown): Pick<DivergenceFacts, 'got' | 'expected' | 'formatted'> {
  const [one, other] = [first, second].map((pass) => {
    if (!(pass instanceof TestFailure)) return undefined;
    return (pass instanceof RowFailure ? pass.formatted?.got : undefined) ?? describeFailure(pass).got;
  });
  if (one === undefined && other === undefined)
    return {
      got: canonicalText(second),
      expected: canonicalText(first),
      formatted: contrastValues({ lead: '', value: second }, { lead: '', value: first }),
    };
  const passed = 'the example passed';
  return {
    got: `first run: ${one ?? passed}\nsecond run: ${other ?? passed}`,
    expected: 'the same outcome in both runs',
  };
}

/** A row's failed expectation or custom assertion. */
export class RowFailure extends TestFailure {
  readonly mismatch: Mismatch | undefined;
  readonly about: string | undefined;
  readonly difference: FailedRow['difference'];
  readonly formatted: FailedRow['formatted'];
  readonly focus: Focus | undefined;

  constructor(row: Row, { mismatch, about, difference, formatted, focus, ...facts }: CheckFacts & Difference) {
    super('fail', facts, { kind: 'row', row });
    this.mismatch = mismatch;
    this.about = about;
    this.difference = difference;
    this.formatted = formatted;
    this.focus = focus;
  }
}

type Difference = Pick<FailedRow, 'got' | 'expected' | 'mismatch' | 'about' | 'difference' | 'formatted'> &
  Pick<CheckFacts, 'wrong'> & { readonly focus?: Focus };

function failedRows(rows: readonly Row[], outcomes: readonly unknown[]): readonly FailedRow[] {
  const failed = rows.flatMap((row, i) => {
    const outcome = outcomes[i];
    if (!(outcome instanceof TestFailure)) return [];
    const [tags, inputs] = [tagsOf(row), row.inputs];
    const rowMismatch = outcome instanceof RowFailure ? outcome.mismatch : faultMismatch(outcome.failure);
    return {
      ...describeFailure(outcome),
      ...(tags.length > 0 && { tags }),
      ...(inputs && { inputs: toBoundedJson(inputs) }),
      ...(rowMismatch && { mismatch: rowMismatch }),
      ...(outcome instanceof RowFailure && comparisonOf(outcome)),
    };
  });
  const isStub = ({ mismatch }: FailedRow): boolean => mismatch?.kind === 'not-written';
  return [...failed.filter((row) => !isStub(row)), ...failed.filter(isStub)];
}

/** Returns what a report needs beside `mismatch` to show the compared values. */
function comparisonOf({ about, difference, formatted, mismatch }: RowFailure): Partial<FailedRow> {
  const { actual, expected } = mismatch ?? {};
  const hasValues = actual !== undefined && expected !== undefined && !isEqual(actual, expected);
  return {
    ...(about !== undefined && { about }),
    ...(difference ? { difference } : formatted && !hasValues && { formatted }),
  };
}

function faultMismatch({ finding, error }: FailureFacts): Mismatch | undefined {
  if (finding === 'NOT-WRITTEN') return { kind: 'not-written' };
  return error && { kind: 'error', details: { ...error } };
}

function describeFailure({ failure: { during = '', summary, got, expected } }: TestFailure): FailedRow {
  return { name: during, got: got ?? summary, ...(expected !== undefined && { expected }) };
}

/** Executes a row's calls. Outcomes are appended to `calls`, so they remain available if a later call throws. */
export async function runRow(
  suiteRun: SuiteRun,
  host: CodeHost,
  instance: Instance,
  row: Row,
  rule: Rule,
  calls: CallOutcome[] = [],
  pace: Pace = suiteRun.paceChooser.pace,
): Promise<RowOutcome> {
  const isPure = row.state === undefined;
  const { initialState, perform } = isPure
    ? { initialState: emptyState, perform: (call: Call) => performPure(host, instance, call) }
    : await openFixture(suiteRun, host, instance, row, pace, rule);
  const output: string[] = [];
  for (const call of row.calls) {
    const performed = await perform(resolveResultOf(call, calls, row, rule));
    output.push(...performed.output);
    if (performed.fault) throw failureOfFault(performed.fault, situationOf(row, rule), output, { kind: 'row', row });
    if (performed.isPending && !call.mayWait) {
      const summary = `${call.call} never finished: its promise is still pending, and no event is left that could resolve it.`;
      throw new TestFailure(
        'learner-error',
        { ...situationOf(row, rule), wrong: wrong.result(), summary },
        { kind: 'row', row },
      );
    }
    calls.push({ result: performed.result, state: performed.state, effects: performed.effects });
  }
  return { initialState, calls, output };
}

function situationOf({ name }: Row, rule: Rule): Omit<CheckFacts, 'summary'> {
  return { kind: 'check', during: name, rule };
}

/** Resolves `resultOf` by merging earlier results into the call's input. */
function resolveResultOf({ resultOf, ...call }: Call, earlier: readonly CallOutcome[], row: Row, rule: Rule): Call {
  if (resultOf === undefined) return call;
  const input = call.with as object | undefined;
  const result = (index: number): object => {
    const found = earlier[index]?.result;
    if (isRecord(found)) return found;
    const producer = row.calls[index]?.call ?? '?';
    const [about, expected] = [`result of ${producer}`, `a valid input for ${call.call}`];
    throw new RowFailure(row, {
      ...situationOf(row, rule),
      summary: row.because,
      about,
      got: `${about}: ${canonicalText(found)}`,
      expected,
      formatted: { got: `${about}: ${sortedValueText(found)}`, expected },
      wrong: { ...wrong.result(), call: index + 1 },
      mismatch: { kind: 'result', field: '', ...toBoundedJson({ actual: found }), details: { call: producer } },
    });
  };
  if (typeof resultOf === 'number') return { ...call, with: { ...result(resultOf), ...input } };
  const fields = Object.entries(resultOf).map(([name, index]) => [name, result(index)]);
  return { ...call, with: { ...input, ...Object.fromEntries(fields) } };
}

/** Creates a single node in the row's initial state, and returns that state and a function that performs calls. */
async function openFixture(suiteRun: SuiteRun, host: CodeHost, instance: Instance, row: Row, pace: Pace, rule: Rule) {
  const contents = frozenCopy({ ...row.state }, undefined, 'the row') as unknown as StateCopy;
  const init = {
    node: row.self ?? 'S1',
    servers: row.servers ?? fiveServers,
    ...(row.clients && { clients: row.clients }),
    life: 0,
    seed: 1,
    contents,
  };
  const node = await host.openBench(instance, init);
  if (node.fault) throw failureOfFault(node.fault, situationOf(row, rule), [], { kind: 'row', row });
  const fixture = new NodeFixture(node, {
    pace,
    isNodeTimer: (name) => nodeFactoryOf(suiteRun.binding.part).isNodeTimer?.(name, init.node) ?? false,
    onWait: () => {
      suiteRun.paceChooser.matters = true;
    },
  });
  return { initialState: node.born, perform: (call: Call) => fixture.perform(freshCopy(call, 'the call')) };
}

/**
 * Returns a frozen copy that shares no object with an earlier input or result, like a message from a network.
 * `frozenCopy` alone reuses the parts that it has copied before, so comparing them with `===` would work by accident.
 */
function freshCopy<T>(input: T, name?: string): T {
  return frozenCopy(thawedCopy(frozenCopy(input, undefined, name)));
}

const emptyState: StateCopy = frozenCopy({});

async function performPure(host: CodeHost, instance: Instance, call: Call) {
  const outcome = await host.callPure(instance, toPureCall(call));
  return { result: undefined, ...outcome, state: emptyState, effects: [], isPending: false };
}

/** Splits the arguments into plain data and specs of the values that the host must build. */
function toPureCall({ call, with: input, args = [input], hasLargeInput }: Call): PureCall {
  const specs = args.flatMap((arg, i): PureCall['made'] => {
    if (arg instanceof Placeholder) return [{ arg: i, of: arg.of }];
    return isRecord(arg)
      ? Object.entries(arg).flatMap(([field, value]) =>
          value instanceof Placeholder ? [{ arg: i, field, of: value.of }] : [],
        )
      : [];
  });
  return {
    call,
    args: freshCopy(args.map(withoutPlaceholders)),
    made: specs,
    ...(hasLargeInput && { hasLargeInput }),
  };
}

function withoutPlaceholders(arg: unknown): unknown {
  if (arg instanceof Placeholder) return null;
  return isRecord(arg)
    ? Object.fromEntries(Object.entries(arg).filter(([, value]) => !(value instanceof Placeholder)))
    : arg;
}

/** Checks the row's return value (`returns`), final state (`leaves`) and custom assertions (`check`, `steps`). */
function checkRow(row: Row, outcome: RowOutcome, rule: Rule): void {
  const { calls, output } = outcome;
  const last = calls.at(-1);
  if (!last) return;
  const call = row.calls.at(-1)?.call ?? '';
  const problem =
    compare('result', row.returns, last.result, call) ??
    compare('state', row.leaves, last.state, call) ??
    runCustomChecks(row, outcome);
  if (!problem) return;
  throw new RowFailure(row, {
    ...situationOf(row, rule),
    summary: reasonFor(row, problem.mismatch, problem.wrong),
    ...(row.state === undefined && { wrong: wrong.result() }),
    ...problem,
    ...(output.length > 0 && { output }),
  });
}

function runCustomChecks(row: Row, { initialState, calls }: RowOutcome): Difference | undefined {
  try {
    const problem = row.check?.(calls);
    requireCheckResult(problem);
    if (typeof problem === 'string') return splitProblem(problem);
    if (problem) return differenceOf(problem, problem);
    const wrongStep = row.steps && locateWrongStep(row.steps, initialState, calls);
    return wrongStep && differenceOf(wrongStep.problem, { wrongStep, callNumber: wrongStep.lastCall });
  } catch (error) {
    throw error instanceof TestFailure ? error : new RowCheckError(row.name, error);
  }
}

function differenceOf(problem: Problem, focus: Focus): Difference {
  return { ...splitProblem(problem), focus, ...(problem.wrong && { wrong: problem.wrong }) };
}

/** Of a longer value, reports show only the parts that differ. */
const WHOLE_LENGTH_MAX = 56;

/**
 * Returns the first mismatch between `expected` and `got`. Objects may have extra fields; all other values must be
 * equal.
 */
function compare(
  kind: 'result' | 'state',
  expected: unknown,
  got: unknown,
  call: string,
  path: readonly string[] = [],
): Difference | undefined {
  if (expected === undefined) return undefined;
  if (isRecord(expected) && typeof got === 'object' && got !== null) {
    for (const [name, value] of Object.entries(expected)) {
      const found = compare(kind, value, (got as Record<string, unknown>)[name], call, [...path, name]);
      if (found) return found;
    }
    return undefined;
  }
  if (isEqual(expected, got)) return undefined;
  const subject = [kind === 'result' ? `result of ${call}` : 'the state afterwards', ...path].join(', ');
  const isLong = typeof got === 'object' && [got, expected].some((value) => valueText(value).length > WHOLE_LENGTH_MAX);
  return {
    ...(isLong && {
      difference: describeLongValues(got, expected, [...(kind === 'result' ? [kind] : []), ...path].join('.')),
    }),
    about: subject,
    got: `${subject}: ${canonicalText(got)}`,
    expected: canonicalText(expected),
    formatted: { got: `${subject}: ${sortedValueText(got)}`, expected: sortedValueText(expected) },
    wrong: { kind, path },
    mismatch: { kind, field: path.join('.'), ...toBoundedJson({ actual: got, expected }), details: { call } },
  };
}

function describeLongValues(got: unknown, expected: unknown, name: string): NonNullable<FailedRow['difference']> {
  const differences = differencesOf(got, expected, name, abridgedValue);
  const [first] = differences;
  const whole = first?.path === name && { got: first.got ?? '', expected: first.expected ?? '' };
  return { ...listSides(differences), ...(whole && { whole }) };
}

/** For a table that stops at a stub, lists the functions that its passing rows call. */
function passedCallsOf({ finding }: FailureFacts, passed: readonly Row[]): Pick<RowFacts, 'passedCalls'> {
  if (finding !== 'NOT-WRITTEN' || passed.length === 0) return {};
  return { passedCalls: [...new Set(passed.flatMap(({ calls }) => calls.map(({ call }) => call)))] };
}
