import { failedTestsOf } from './counterexample.ts';
import type { TaskResult, TaskStep, TestResult } from './model.ts';
import { firstStepOf, stepOfFailure } from './step-of-failure.ts';
import { firstOpenStep, hasCheckpoints } from './current-step.ts';

/**
 * `written` and `untested` steps have no stub and no failure, but have not passed. A step is `written` if it introduces
 * a function and has tests in this edition.
 */
export type StepStatus = 'passed' | 'failing' | 'unwritten' | 'written' | 'untested';

export interface StepProgress extends TaskStep {
  /** 1-based. */
  readonly number: number;
  readonly status: StepStatus;
  /** The step's functions that are still stubs. */
  readonly stubs: readonly string[];
}

type SteppedResult = Pick<TaskResult, 'steps' | 'tests' | 'isPlannedFailure'>;

/** Returns the status of each step. Empty for a task without steps. */
export function stepProgress(result: SteppedResult): readonly StepProgress[] {
  return hasCheckpoints(result.steps) ? testedProgress(result) : estimatedProgress(result);
}

function testedProgress(result: SteppedResult): readonly StepProgress[] {
  // A file that has not been graded is at its first step.
  const current = result.tests.length === 0 ? 1 : firstOpenStep(result);
  return (result.steps ?? []).map((step, i) => {
    const number = i + 1;
    const tests = result.tests.filter((test) => test.step === number);
    const reached = tests.flatMap(({ failure }) => failure?.unwritten ?? []);
    // The step's own code may call a later step's stub.
    const stubs = [...new Set([...step.functions.filter((name) => reached.includes(name)), ...reached])];
    const statusOf = (): StepStatus => {
      if (number === current)
        return failedTestsOf({ tests }).length > 0 && !result.isPlannedFailure ? 'failing' : 'unwritten';
      return tests.length > 0 && tests.every(({ verdict }) => verdict === 'pass') ? 'passed' : 'untested';
    };
    return { ...step, number, stubs, status: statusOf() };
  });
}

/** Without checkpoints, a step's tests may stop at a later step's stub, or fail because of its code. */
function estimatedProgress(result: SteppedResult): readonly StepProgress[] {
  const { steps = [], tests } = result;
  const failingSteps = failedTestsOf(result).map((test) => stepOfFailure(test, steps));
  return steps.map((step, i) => {
    const number = i + 1;
    const stubs = step.functions.filter((name) => isStub(name, tests));
    const ownTests = tests.filter((test) => test.step === number);
    const isNew = (name: string): boolean => firstStepOf(name, steps) === number;
    const statusOf = (): StepStatus => {
      if (failingSteps.includes(number)) return 'failing';
      if (stubs.length > 0) return 'unwritten';
      if (ownTests.length === 0) return 'untested';
      const isCovered = !step.functions.some((name) => isUnchecked(name, tests));
      if (isCovered && ownTests.every(({ verdict }) => verdict === 'pass')) return 'passed';
      return step.functions.some(isNew) ? 'written' : 'untested';
    };
    return { ...step, number, stubs, status: statusOf() };
  });
}

/** Returns the first step that needs work. */
export function currentStep(steps: readonly StepProgress[]): StepProgress | undefined {
  return steps.find(({ status }) => status === 'failing' || status === 'unwritten');
}

/** Whether the file is partly written, and no check has covered the function yet. */
function isUnchecked(name: string, tests: readonly TestResult[]): boolean {
  const checks = tests.flatMap(({ earlyCheck }) => earlyCheck ?? []);
  return checks.length > 0 && !checks.some(({ checked }) => checked.includes(name));
}

function isStub(name: string, tests: readonly TestResult[]): boolean {
  const written = tests.find(({ earlyCheck }) => earlyCheck)?.earlyCheck?.written;
  if (written) return !written.includes(name);
  // Without an early check, the file is either untouched or has stubs only where tests have reached them.
  const stubs = tests.map(({ failure }) => failure?.unwritten);
  return stubs.includes(name) || stubs.every((stub) => stub !== undefined);
}
