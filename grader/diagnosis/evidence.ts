import { decode } from '../harness/kernel/codec.ts';
import type { Failure } from '../harness/suite/outcome.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { isNotWritten } from '../results/is-not-written.ts';
import type { Cause, TaskResult } from '../results/model.ts';
import { causeIn } from './cause.ts';
import { speakerIn } from '../harness/protocol/known.ts';
import type { Shown, TestTrace, WrongRow } from '../harness/protocol/readings.ts';
import { protocols } from '../protocols/index.ts';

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
  /** Whether some test ended because the code threw an error, or let one go unheard, that is told in such words. */
  readonly threw: (words: RegExp) => boolean;
  /** Whether some test ended with this finding, such as `G-NONDET`. */
  readonly found: (finding: string) => boolean;
  /** The function at fault, and what it did where the reference does something else; undefined where that isn't known. */
  readonly cause: Cause | undefined;
}

export interface RowFilter {
  /** Name of the test. */
  readonly test?: string;
  /** What the row's name is or contains. */
  readonly name?: string | RegExp;
  /** What the words about the outcome contain. */
  readonly got?: RegExp;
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
  if (problem || failures.length === 0 || failures.some(({ failure }) => isUnfinished(failure))) return undefined;
  const rows = failures.flatMap(({ test, failure }) => rowsOf(test, failure));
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
    threw: (words) =>
      failures.some(
        ({ verdict, failure: { summary, finding } }) => verdict === 'learner-error' && !finding && words.test(summary),
      ),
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

/** A part that is not there yet fails in ways that mean nothing, even where another row of the table is shown. */
function isUnfinished(failure: Failure): boolean {
  const { atLoad, rows = [] } = failure;
  return isNotWritten({ failure }) || atLoad === true || rows.some(({ got }) => got?.endsWith('is not written yet'));
}

function rowsOf(test: string, { rows = [] }: Failure): WrongRow[] {
  return rows.map(({ name, got = '', expected }) => {
    // Only where the table compared values: a judge's own sentence may contain anything.
    const [, about = '', text] = expected === undefined ? [] : (/^([^:]*): (.*)$/s.exec(got) ?? []);
    return { test, name, got, about, value: valueOf(text), should: valueOf(expected) };
  });
}

function valueOf(text: string | undefined): unknown {
  if (text === undefined) return undefined;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

function fits(row: WrongRow, { test, name, got }: RowFilter): boolean {
  if (test !== undefined && row.test !== test) return false;
  if (typeof name === 'string' && !row.name.includes(name)) return false;
  if (name instanceof RegExp && !name.test(row.name)) return false;
  return got === undefined || got.test(row.got);
}
