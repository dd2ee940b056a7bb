import { rankCounterexamples } from '../harness/localize/counterexamples.ts';
import { failedTestsOf, type FailedTestResult } from '../results/counterexample.ts';
import type { Diagnosis, TaskResult } from '../results/model.ts';
import { relevantFailures } from '../results/step-progress.ts';
import { readEvidence, type Evidence } from './evidence.ts';
import type { Mistake } from './mistake.ts';

export interface Choice {
  readonly counterexample: FailedTestResult | undefined;
  readonly diagnoses: readonly Diagnosis[];
}

/**
 * Chooses the simplest failure that shows the most likely mistake. A mistake for which the chosen failure is no
 * evidence gets `foundIn`, so that it is reported as a separate finding.
 */
export function chooseCounterexample(
  result: TaskResult,
  diagnoses: readonly Diagnosis[],
  mistakes: readonly Mistake[],
): Choice {
  const failed = failedTestsOf(result);
  const evidence = new Map<string, Evidence | undefined>();
  const evidenceOf = (included: readonly FailedTestResult[]): Evidence | undefined => {
    const key = included.map((test) => failed.indexOf(test)).join();
    const tests = [...result.tests.filter(({ verdict }) => verdict === 'pass'), ...included];
    if (!evidence.has(key)) evidence.set(key, readEvidence({ ...result, tests }));
    return evidence.get(key);
  };
  /** Whether a matched signal holds for this test alone, depends on it, or is on one of its marked lines. */
  const shows = (test: FailedTestResult, { mistake, signs }: Diagnosis): boolean =>
    signs.some(({ says, line }) => {
      const signal = mistakes.find(({ id }) => id === mistake)?.signals?.find((one) => one.says === says);
      if (!signal || signal.kind === 'code') return test.failure.frame?.marks.some((mark) => mark.line === line);
      const holdsFor = (tests: readonly FailedTestResult[]): boolean => {
        const partial = evidenceOf(tests);
        return partial !== undefined && signal.seen(partial);
      };
      // A signal of weight 1 fits other mistakes as well.
      return signal.weight > 1 && (holdsFor([test]) || !holdsFor(failed.filter((other) => other !== test)));
    });
  const ranked = rankCounterexamples(result.task, relevantFailures(result));
  const located = ranked.filter(
    ({ failure }, i) => i === 0 || failure.frame !== undefined || !ranked[0]?.failure.frame,
  );
  const [top] = diagnoses;
  const counterexample = (top && located.find((test) => shows(test, top))) ?? ranked[0];
  return {
    counterexample,
    diagnoses: diagnoses.map((diagnosis) => {
      if (counterexample && shows(counterexample, diagnosis)) return diagnosis;
      const other = failed.find((test) => shows(test, diagnosis));
      return other ? { ...diagnosis, foundIn: other.name } : diagnosis;
    }),
  };
}
