import { isEqual } from '../../harness/kernel/plain.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import type { TaskResult, TestResult } from '../results/model.ts';
import {
  hasFailingRows,
  hasFixedRows,
  keyOf,
  mutantOutcomeOf,
  runEntryOf,
  wrongRowsOf,
  type MutantOutcome,
} from '../results/mutant-outcome.ts';

/** How a file's failures in one step compare with a mutant's. */
export interface Comparison {
  /** Whether the file fails the shown example or run as the mutant does. */
  readonly fitsShown: boolean;
  /** False if the mutant fails only runs. */
  readonly hasRows: boolean;
  /**
   * Whether the file gives the mutant's wrong value in every row that the mutant fails. If that fails no row, the file
   * must break the same rule in the same way in each of its failing tests, and the shown run must be of its scenario.
   */
  readonly isExact: boolean;
  /** The rows in which both give the same wrong value, or if the mutant fails none, the runs that fail alike. */
  readonly sameFailures: readonly string[];
  /** From 0 for nothing in common, to 1 if the two fail alike in every respect. */
  readonly similarity: number;
}

/** A file's failures, ready to be compared with any number of mutants. */
export interface Comparer {
  /** The file's wrong rows, or else its failing runs. A course's tests count only if the shown one is among them. */
  readonly failures: readonly string[];
  /** Returns undefined if the mutant is of another step, or if the file passes a row that the mutant fails. */
  readonly compareWith: (mutant: MutantOutcome) => Comparison | undefined;
}

/** By row or run, the digests that say how it fails, from coarse to fine. */
type Failures = ReadonlyMap<string, readonly string[]>;

export function createComparer(result: TaskResult, shown: FailedTestResult): Comparer {
  const step = result.blamedStep ?? shown.step;
  const tests = result.tests.filter((test) => test.step === step);
  const own = mutantOutcomeOf({ ...result, tests: tests.filter(({ added }) => added === shown.added) }, step);
  const rows = rowsOf(mutantOutcomeOf(result, step));
  const [ownRows, ownRuns] = [rowsOf(own), runsOf(own)];
  const ownFacts = factsOf(new Map([...ownRows, ...ownRuns]));
  const [shownRow] = wrongRowsOf(shown);
  const shownKey = shownRow && shownRow === shown.failure.rows?.[0] ? rowKey(keyOf(shown), keyOf(shownRow)) : undefined;
  const shownRun = runEntryOf(shown).split('=');
  const isUnjudged = createUnjudgedRowFilter(tests);
  const listed = new Set(result.tests.map(keyOf));
  // An early report must not name a mistake that an unfinished test then rules out.
  const awaitsTests =
    result.isPartial && tests.some((test) => test.verdict === 'not-run' && (rows.size === 0 || hasFixedRows(test)));
  const compareWith = (mutant: MutantOutcome): Comparison | undefined => {
    if (awaitsTests || mutant.step !== step) return undefined;
    const mutantRows = new Map([...rowsOf(mutant)].filter(([key]) => rows.has(key) || !isUnjudged(key)));
    if (!mutantRows.keys().every((key) => rows.has(key))) return undefined;
    const mutantRuns = runsOf(mutant);
    const hasRows = hasFailingRows(mutant);
    const same = hasRows
      ? [...mutantRows].filter(([key, [value]]) => rows.get(key)?.[0] === value)
      : [...mutantRuns].filter(([key, run]) => isAlike(run, ownRuns.get(key)));
    const sameFailures = same.map(([key]) => key);
    // An assignment or an edition may leave out some of the tests that the mutant fails.
    const listedRuns = listed.intersection(mutantRuns);
    const isExact = hasRows
      ? same.length > 0 && same.length === mutantRows.size
      : same.length === listedRuns.size && isEqual(mutantRuns.get(keyOf(shown)), shownRun);
    // Which of a step's runs meets a bug depends on the design's timing.
    const fitsRun = mutantRuns.values().some((run) => isAlike(run, shownRun));
    return {
      fitsShown: shownKey === undefined ? isExact || fitsRun : sameFailures.includes(shownKey),
      hasRows,
      isExact,
      sameFailures,
      similarity: jaccardIndex(ownFacts, factsOf(new Map([...mutantRows, ...mutantRuns]))),
    };
  };
  return { failures: [...(ownRows.size > 0 ? ownRows : ownRuns).keys()], compareWith };
}

function isAlike([rule, fact]: readonly string[], other: readonly string[] = []): boolean {
  return rule === other[0] && fact === other[1];
}

/** Returns a predicate for the rows without a result: the row stopped at a stub, or its test was skipped or aborted. */
function createUnjudgedRowFilter(tests: readonly TestResult[]): (key: string) => boolean {
  const judged = tests.filter(({ verdict, failure }) => verdict === 'pass' || failure?.rows).map(keyOf);
  const stubs = tests.flatMap((test) =>
    (test.failure?.rows ?? [])
      .filter(({ mismatch }) => mismatch?.kind === 'not-written')
      .map((row) => rowKey(keyOf(test), keyOf(row))),
  );
  return (key) => stubs.includes(key) || !judged.some((test) => key.startsWith(test));
}

/** Rows that share a name are told apart by their order. */
function rowsOf({ rows }: MutantOutcome): Failures {
  const failures = new Map<string, readonly string[]>();
  for (const [test, entries] of Object.entries(rows))
    for (const entry of entries) {
      const [name = '', ...digests] = entry.split('=');
      let key = rowKey(test, name);
      while (failures.has(key)) key += '+';
      failures.set(key, digests);
    }
  return failures;
}

function runsOf({ runs = {} }: MutantOutcome): Failures {
  return new Map(Object.entries(runs).map(([test, entry]) => [test, entry.split('=')]));
}

function rowKey(test: string, row: string): string {
  return `${test}/${row}`;
}

/** Returns the facts that two files can share: that a row or run fails, and each of its digests. */
function factsOf(failures: Failures): ReadonlySet<string> {
  return new Set([...failures].flatMap(([key, digests]) => [key, ...digests.map((digest) => `${key}=${digest}`)]));
}

function jaccardIndex(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  return a.intersection(b).size / (a.union(b).size || 1);
}
