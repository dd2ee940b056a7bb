import { failedTestsOf } from './counterexample.ts';
import type { TaskResult, TaskStep } from './model.ts';
import { firstOpenStep, stepOfTest } from './lesson-steps.ts';

/**
 * A step is `planned` while it breaks the simple version that the lesson asked for. It is `untested` if it is not the
 * current one, and has not passed or has no tests in this edition.
 */
export type StepStatus = 'passed' | 'failing' | 'planned' | 'unwritten' | 'untested';

export interface StepProgress extends TaskStep {
  /** 1-based. */
  readonly number: number;
  readonly status: StepStatus;
  /** The stubs that keep the step from passing. */
  readonly stubs: readonly string[];
}

export type SteppedResult = Pick<TaskResult, 'steps' | 'tests' | 'isPlannedFailure' | 'blamedStep'>;

/** Returns the status of each step. Empty for a task without steps. */
export function stepProgress(result: SteppedResult): readonly StepProgress[] {
  // A file that has not been graded is at its first step.
  const current = result.tests.length === 0 ? 1 : firstOpenStep(result);
  return (result.steps ?? []).map((step, i) => {
    const number = i + 1;
    const tests = result.tests.filter((test) => test.step === number);
    const reached = result.tests
      .filter((test) => stepOfTest(test, result.steps) === number)
      .flatMap(({ failure }) => failure?.unwritten ?? []);
    // The step's own code may call a later step's stub.
    const stubs = [...new Set([...step.functions.filter((name) => reached.includes(name)), ...reached])];
    const statusOf = (): StepStatus => {
      if (number !== current)
        return tests.length > 0 && tests.every(({ verdict }) => verdict === 'pass') ? 'passed' : 'untested';
      if (failedTestsOf({ tests }).length === 0) return 'unwritten';
      if (!result.isPlannedFailure) return 'failing';
      return step.question === undefined ? 'unwritten' : 'planned';
    };
    return { ...step, number, stubs, status: statusOf() };
  });
}

/** Returns the first step that needs work. */
export function currentStep(steps: readonly StepProgress[]): StepProgress | undefined {
  return steps.find(({ status }) => status !== 'passed' && status !== 'untested');
}
