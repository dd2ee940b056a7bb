import type { Failure } from '../../explain/failure.ts';
import type { Results, RunResult, TaskResult, TestResult } from './model.ts';

export const REFERENCES_NOTICE = 'Graded the reference solutions. Your files and points are unchanged.';

/** Whether the results are those of reference solutions, and not of a learner's files. */
export function gradesReferences({ tasks }: Results): boolean {
  return tasks.some(({ reference }) => reference);
}

/* A test that the reference solution doesn't pass can't be trusted to grade anybody. */

export interface ReferenceFault {
  readonly task: string;
  /** Null if the fault affects all the task's tests, for example because the reference doesn't load. */
  readonly test: string | null;
  readonly title?: string;
  readonly failure: Failure;
  /** The tests gave no verdict. */
  readonly isGraderError: boolean;
}

/** Lists the faults in a grading of references. Tests that were not selected are ignored. */
export function findReferenceFaults({ tasks, graderError }: RunResult): readonly ReferenceFault[] {
  return tasks.flatMap(({ task, problem, tests }): readonly ReferenceFault[] => {
    if (problem)
      return [{ task, test: null, failure: { kind: 'abort', summary: problem.message }, isGraderError: false }];
    const faults = tests.filter(hasFailed).map(({ name, title, verdict, failure }): ReferenceFault => ({
      task,
      test: name,
      ...(title !== undefined && { title }),
      failure: failure ?? { kind: 'abort', summary: 'The test ended without a verdict.' },
      isGraderError: verdict === 'grader-error',
    }));
    // A run's error may come from another of its tasks.
    if (faults.length > 0 || graderError === undefined || tests.every(({ verdict }) => verdict === 'pass'))
      return faults;
    return [{ task, test: null, failure: { kind: 'abort', summary: graderError }, isGraderError: true }];
  });
}

/** Returns the names of the tests that ran the submission, and cost it points. */
export function failedTestsOf({ problem, tests }: TaskResult): readonly string[] {
  return problem ? [] : tests.filter(hasFailed).map(({ name }) => name);
}

/** Turns the failures of faulty tests into grader errors, and drops the diagnosis, which may rest on them. */
export function withoutFaultyVerdicts(result: TaskResult, faults: readonly ReferenceFault[]): TaskResult {
  const own = faults.filter(({ task }) => task === result.task);
  if (own.length === 0) return result;
  const {
    cause: _cause,
    counterexample: _counterexample,
    diagnoses: _diagnoses,
    unconfirmedMistakes: _unconfirmed,
    ...undiagnosed
  } = result;
  const tests = result.tests.map((test): TestResult => {
    if (!hasFailed(test) || !own.some((fault) => fault.test === null || fault.test === test.name)) return test;
    const summary = "The reference solution doesn't pass this test either.";
    return { ...test, verdict: 'grader-error', failure: { kind: 'abort', summary } };
  });
  return { ...undiagnosed, tests };
}

/** A test that didn't run has a failure if the code prevented it from running. */
function hasFailed({ verdict, failure }: TestResult): boolean {
  return verdict === 'not-run' ? failure !== undefined : verdict !== 'pass';
}
