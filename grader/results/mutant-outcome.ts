import { canonicalText } from '../harness/kernel/plain.ts';
import type { FailedRow } from '../harness/suite/outcome.ts';
import { digestOf } from '../harness/trace/trace.ts';
import type { FailedTestResult } from './counterexample.ts';
import type { ManifestTest, TaskResult, TestResult } from './model.ts';

/** How a mutant fares in one step's unit tests. It has only digests, so it gives away no test and no code. */
export interface MutantOutcome {
  /** Absent in a task without steps. */
  readonly step?: number;
  /** By failing test, its failing rows as `name=mismatch`. */
  readonly rows: Readonly<Record<string, readonly string[]>>;
}

/** By mistake id, the distinct outcomes of its mutants. */
export type MutantOutcomes = Readonly<Record<string, readonly MutantOutcome[]>>;

const DIGEST_LENGTH = 6;

/** Only unit tests are recorded, because what a cluster run shows depends on seeds and on the design's timing. */
export function isRecordedForMutants({ suite, added }: ManifestTest): boolean {
  return suite === 'unit' && !added;
}

export function mutantOutcomeOf({ tests }: Pick<TaskResult, 'tests'>, step: number | undefined): MutantOutcome {
  const rows = tests
    .filter((test) => test.step === step && fixedRowsOf(test).length > 0)
    .map((test) => [shortDigestOf(test.name), fixedRowsOf(test).map(entryOf)] as const);
  return { ...(step !== undefined && { step }), rows: Object.fromEntries(rows) };
}

/** Returns a function that renames an outcome's tests, by a table of old and new names. */
export function createTestRenamer(names: Readonly<Record<string, string>>): (outcome: MutantOutcome) => MutantOutcome {
  const digests = new Map(Object.entries(names).map(([old, name]) => [shortDigestOf(old), shortDigestOf(name)]));
  return (outcome) => ({
    ...outcome,
    rows: Object.fromEntries(Object.entries(outcome.rows).map(([test, rows]) => [digests.get(test) ?? test, rows])),
  });
}

/**
 * Whether the file is wrong in the way that a mutant is. It must pass no row of the counterexample's step that the
 * mutant fails, but may fail more, because it may have other bugs. A shown row must have the mutant's wrong value.
 */
export function failsAsMutant(result: TaskResult, counterexample: FailedTestResult, mutant: MutantOutcome): boolean {
  return fitsMutant(result, counterexample, mutant, entryOf);
}

/** Like `failsAsMutant`, but the shown row may have another wrong value. */
export function failsRowsOfMutant(
  result: TaskResult,
  counterexample: FailedTestResult,
  mutant: MutantOutcome,
): boolean {
  return fitsMutant(result, counterexample, mutant, ({ name }) => shortDigestOf(name));
}

function fitsMutant(
  result: TaskResult,
  counterexample: FailedTestResult,
  mutant: MutantOutcome,
  prefixOf: (row: FailedRow) => string,
): boolean {
  if (mutant.step !== counterexample.step) return false;
  const rowsOf = ({ name }: TestResult): readonly string[] => mutant.rows[shortDigestOf(name)] ?? [];
  const [shown] = fixedRowsOf(counterexample);
  const isShown = shown !== undefined && shown === counterexample.failure.rows?.[0];
  if (isShown && !rowsOf(counterexample).some((entry) => entry.startsWith(prefixOf(shown)))) return false;
  return result.tests.every((test) => {
    // An early report must not name a mistake that an unfinished test then rules out.
    const mayPassRows = test.verdict === 'pass' || (test.verdict === 'not-run' && result.isPartial);
    const failed = (mayPassRows ? [] : test.failure?.rows)?.map(({ name }) => shortDigestOf(name));
    return !failed || rowsOf(test).every((entry) => failed.includes(entry.slice(0, DIGEST_LENGTH)));
  });
}

/** Generated rows change with the seed. */
function fixedRowsOf(test: TestResult): readonly FailedRow[] {
  const rows = isRecordedForMutants(test) ? (test.failure?.rows ?? []) : [];
  return rows.filter(({ tags }) => !tags?.includes('generated'));
}

function entryOf({ name, mismatch }: FailedRow): string {
  return `${shortDigestOf(name)}=${shortDigestOf(canonicalText(mismatch))}`;
}

function shortDigestOf(text: string): string {
  return digestOf(text).slice(0, DIGEST_LENGTH);
}
