import { canonicalText } from '../../harness/kernel/plain.ts';
import type { FailedRow } from '../../harness/suite/failure-facts.ts';
import type { Failure } from '../../explain/failure.ts';
import { digestOf } from '../../harness/trace/trace.ts';
import type { WrongFact } from '../../harness/trace/wrong-fact.ts';
import { failedTestsOf, type FailedTestResult } from './counterexample.ts';
import type { ManifestTest, TaskResult, TestResult } from './model.ts';

/**
 * How a mutant, or any other file, fails one step's tests. It has only digests, so it gives away no test and no code.
 * The outcomes of a mistake's mutants are its signature.
 */
export interface MutantOutcome {
  /** Absent for the tests that have no step. */
  readonly step?: number;
  /** By failing test, its failing rows as `name=mismatch`. If the mismatch has no values, `=message` follows. */
  readonly rows: Readonly<Record<string, readonly string[]>>;
  /** By failing test, a run or generated row as `rule=fact=scenario`. Only the step's example, if a row fails too. */
  readonly runs?: Readonly<Record<string, string>>;
}

/** By mistake id, the distinct outcomes of its mutants. */
export type MutantOutcomes = Readonly<Record<string, readonly MutantOutcome[]>>;

const DIGEST_LENGTH = 6;

/** Whether the test's rows are the same for every design and seed, unless they are tagged as generated. */
export function hasFixedRows({ suite, added }: ManifestTest): boolean {
  return suite === 'unit' || added === true;
}

export function mutantOutcomeOf(result: Pick<TaskResult, 'tests' | 'steps'>, step: number | undefined): MutantOutcome {
  const failed = failedTestsOf(result).filter((test) => test.step === step);
  const tables = failed.filter((test) => wrongRowsOf(test).length > 0);
  // A report prefers any row to a run, except to the lesson's example.
  const example = result.steps?.[(step ?? 0) - 1]?.example;
  const runs = failed.filter((test) => !tables.includes(test) && (tables.length === 0 || test.name === example));
  return {
    ...(step !== undefined && { step }),
    rows: Object.fromEntries(tables.map((test) => [keyOf(test), wrongRowsOf(test).map(rowEntryOf)])),
    ...(runs.length > 0 && { runs: Object.fromEntries(runs.map((test) => [keyOf(test), runEntryOf(test)])) }),
  };
}

/** False if the file fails only runs. */
export function hasFailingRows({ rows }: MutantOutcome): boolean {
  return Object.keys(rows).length > 0;
}

/** Returns a function that renames an outcome's tests, by a table of old and new names. */
export function createTestRenamer(names: Readonly<Record<string, string>>): (outcome: MutantOutcome) => MutantOutcome {
  const keys = new Map(Object.entries(names).map(([old, name]) => [keyOf({ name: old }), keyOf({ name })]));
  const rename = <Value>(byTest: Readonly<Record<string, Value>>): Record<string, Value> =>
    Object.fromEntries(Object.entries(byTest).map(([test, value]) => [keys.get(test) ?? test, value]));
  return ({ rows, runs, ...outcome }) => ({ ...outcome, rows: rename(rows), ...(runs && { runs: rename(runs) }) });
}

/** Returns the digest that stands for a test or a row in an outcome. */
export function keyOf({ name }: { readonly name: string }): string {
  return shortDigestOf(name);
}

/** Returns a test's failing rows, apart from those that change with the seed or stop at a stub. */
export function wrongRowsOf(test: TestResult): readonly FailedRow[] {
  const rows = hasFixedRows(test) ? (test.failure?.rows ?? []) : [];
  return rows.filter(({ tags, mismatch }) => !tags?.includes('generated') && mismatch?.kind !== 'not-written');
}

export function runEntryOf({ verdict, failure }: FailedTestResult): string {
  const { rule, finding, error, rows, during = '' } = failure;
  const reason = [verdict, finding, rule?.id, error?.name];
  // A generated row's name has its values.
  return [canonicalText(reason), canonicalText(factOf(failure)), rows ? '' : during].map(shortDigestOf).join('=');
}

/** Returns what is wrong, without the servers, indices and values that differ from run to run. */
function factOf({ wrong, rows }: Failure): readonly unknown[] {
  return [rows?.[0]?.mismatch?.kind, wrong?.kind, ...(wrong ? subjectOf(wrong) : [])];
}

function subjectOf(wrong: WrongFact): readonly unknown[] {
  if ('path' in wrong) return wrong.path.slice(0, 1).filter((key) => typeof key === 'string');
  return 'action' in wrong ? [wrong.action.kind, wrong.action.with.type, 'field' in wrong && wrong.field] : [];
}

function rowEntryOf({ name, mismatch, got = '' }: FailedRow): string {
  const hasValues = mismatch?.field !== undefined || mismatch?.actual !== undefined || mismatch?.details !== undefined;
  return [name, canonicalText(mismatch), ...(hasValues ? [] : [got])].map(shortDigestOf).join('=');
}

function shortDigestOf(text: string): string {
  return digestOf(text).slice(0, DIGEST_LENGTH);
}
