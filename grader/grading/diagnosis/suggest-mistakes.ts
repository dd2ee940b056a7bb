import { attempt } from '../../explain/attempt.ts';
import type { FailedRow, RowFacts } from '../../harness/suite/failure-facts.ts';
import type { Failure } from '../../explain/failure.ts';
import type { FailedTestResult } from '../results/counterexample.ts';
import type { Diagnosis, TaskResult } from '../results/model.ts';
import { readEvidence } from './evidence.ts';
import type { Mistake } from './mistake.ts';
import { rankMistakes, type EvidenceFor } from './rank-mistakes.ts';
import { hasCheckpoints, testsSoFar } from '../results/lesson-steps.ts';

const DIAGNOSES_MAX = 3;

/**
 * Returns the mistakes whose signals fit the counterexample, best first. The other failures help to tell similar
 * mistakes apart, but they may come from other bugs. So the best match must also fit the failure that is shown, and any
 * other mistake needs all its evidence from there. Of several, those that fit the shown row come first.
 *
 * If the shown failure is a row, its evidence includes the table's other rows with the same mismatch kind and field.
 */
export function suggestMistakes(
  result: TaskResult,
  counterexample: FailedTestResult,
  mistakes: readonly Mistake[],
): readonly Diagnosis[] {
  const candidates = mistakes.filter(({ signals }) => signals);
  if (candidates.length === 0) return [];
  const { cause } = counterexample.failure;
  const ranked = rankMistakes(candidates, evidenceOf({ ...result, ...(cause && { cause }) }));
  if (ranked.length === 0) return [];
  const { rows } = counterexample.failure;
  const evidenceFrom = (some: Failure['rows']): EvidenceFor =>
    evidenceOf({ ...withOnlyFailure(result, counterexample, some), ...(cause && { cause }) });
  const shown = evidenceFrom(rows?.filter((row) => failsAlike(row, rows[0])));
  const fitting = idsFitting(candidates, shown);
  const fittingFirstRow = rows ? idsFitting(candidates, evidenceFrom(rows.slice(0, 1))) : [];
  const namedByShownAlone = rankMistakes(candidates, shown).map(({ mistake }) => mistake);
  return ranked
    .filter(({ mistake }, i) => (i === 0 ? fitting : namedByShownAlone).includes(mistake))
    .sort((a, b) => Number(fittingFirstRow.includes(b.mistake)) - Number(fittingFirstRow.includes(a.mistake)))
    .slice(0, DIAGNOSES_MAX);
}

/** Returns the mistakes that can cause the failures in the evidence. */
function idsFitting(mistakes: readonly Mistake[], evidenceFor: EvidenceFor): readonly string[] {
  const fits = (mistake: Mistake): boolean => {
    const evidence = evidenceFor(mistake);
    return (mistake.signals ?? []).some(({ weight, seen }) => evidence && weight >= 0 && attempt(() => seen(evidence)));
  };
  return mistakes.filter(fits).map(({ id }) => id);
}

function failsAlike({ mismatch }: FailedRow, other: FailedRow | undefined): boolean {
  return mismatch?.kind === other?.mismatch?.kind && mismatch?.field === other?.mismatch?.field;
}

/** Hides the later steps' tests from a mistake's signals, if the mistake has a step and the task has checkpoints. */
function evidenceOf(result: TaskResult): EvidenceFor {
  const all = readEvidence(result);
  const tests = hasCheckpoints(result.steps) ? testsSoFar(result) : result.tests;
  const soFar = tests.length === result.tests.length ? all : readEvidence({ ...result, tests });
  return ({ step }) => (step === undefined ? all : soFar);
}

/** Keeps the passing tests, and of the failures only this test's run, or the given ones of its rows. */
function withOnlyFailure(result: TaskResult, test: FailedTestResult, rows: Failure['rows']): TaskResult {
  const { failure: whole, verdict } = test;
  const narrow = ({ rule, ...row }: RowFacts): Failure => ({
    ...row,
    // A check that the row's reason doesn't explain is no violation of the table's rule.
    ...(rule && (verdict !== 'fail' || row.purpose === undefined) && { rule }),
    rows: rows ?? row.rows,
  });
  const failure = whole.kind === 'row' ? narrow(whole) : whole;
  return { ...result, tests: [...result.tests.filter(({ verdict }) => verdict === 'pass'), { ...test, failure }] };
}
