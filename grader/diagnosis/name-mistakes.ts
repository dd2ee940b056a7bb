import type { FailedTestResult } from '../results/counterexample.ts';
import type { Diagnosis, TaskResult } from '../results/model.ts';
import type { Code } from './code.ts';
import { readEvidence } from './evidence.ts';
import type { Mistake } from './mistake.ts';
import { rankMistakes, type EvidenceFor } from './rank-mistakes.ts';
import { hasCheckpoints, testsSoFar } from '../results/current-step.ts';

const DIAGNOSES_MAX = 3;

export interface NamingOptions {
  readonly mistakes: readonly Mistake[];
  readonly code?: Code | undefined;
  /** For a file that has exactly one bug: also names a mistake that only other failures than the counterexample show. */
  readonly fromAllFailures?: true | undefined;
}

/**
 * Returns the mistakes that explain the counterexample, most likely first. The other failures help to tell similar
 * mistakes apart, but they may come from other bugs. So the best match must also fit the failure that is shown,
 * and any other mistake needs all its evidence from there.
 */
export function nameMistakes(
  result: TaskResult,
  counterexample: FailedTestResult,
  { mistakes, code, fromAllFailures }: NamingOptions,
): readonly Diagnosis[] {
  const { cause } = counterexample.failure;
  // Locating the faulty function is more reliable than matching symptoms. Functions that share private data can't be
  // tried alone, so any of those may be at fault.
  const suspects = cause?.isAlone ? [cause] : testsSoFar(result).flatMap(({ failure }) => failure?.cause ?? []);
  const candidates = mistakes.filter(
    ({ affects }) => !cause || !affects || suspects.some((suspect) => affects.includes(suspect.function)),
  );
  const ranked = rankMistakes(candidates, evidenceOf({ ...result, ...(cause && { cause }) }), code);
  if (fromAllFailures) return ranked.slice(0, DIAGNOSES_MAX);
  const shown = evidenceOf({ ...withOnlyFailure(result, counterexample), ...(cause && { cause }) });
  const fits = (mistake: Mistake): boolean => {
    const evidence = shown(mistake);
    const { signals = [] } = mistake;
    return signals.some((signal) => evidence && signal.kind !== 'code' && signal.weight >= 0 && signal.seen(evidence));
  };
  const fitting = candidates.filter(fits).map(({ id }) => id);
  const namedByShownAlone = rankMistakes(candidates, shown, code).map(({ mistake }) => mistake);
  return ranked
    .filter(({ mistake }, i) => (i === 0 ? fitting : namedByShownAlone).includes(mistake))
    .slice(0, DIAGNOSES_MAX);
}

/** Hides the later steps' tests from a mistake's signals, if the mistake has a step and the task has checkpoints. */
function evidenceOf(result: TaskResult): EvidenceFor {
  const all = readEvidence(result);
  const tests = hasCheckpoints(result.steps) ? testsSoFar(result) : result.tests;
  const soFar = tests.length === result.tests.length ? all : readEvidence({ ...result, tests });
  return ({ step }) => (step === undefined ? all : soFar);
}

/** Keeps the passing tests, and of the failures only this test's run, or its rows that fail just as the first does. */
function withOnlyFailure(result: TaskResult, test: FailedTestResult): TaskResult {
  const { rows } = test.failure;
  const first = rows?.[0]?.mismatch;
  const alike = rows?.filter(({ mismatch }) => mismatch?.kind === first?.kind && mismatch?.field === first?.field);
  const failure = { ...test.failure, ...(alike && { rows: alike }) };
  return { ...result, tests: [...result.tests.filter(({ verdict }) => verdict === 'pass'), { ...test, failure }] };
}
