import { counterexampleOf } from './counterexample.ts';
import type { TaskResult, TaskStep, TestResult } from './model.ts';
import { isRevisionStep, stepOfFailure } from './step-of-failure.ts';

export type StepEvidence = Pick<
  TaskResult,
  'task' | 'steps' | 'tests' | 'counterexample' | 'cause' | 'isPlannedFailure'
>;

/**
 * Returns the step to which the counterexample sends the learner, or undefined if the evidence points to none. A
 * cluster runs the code of every step, so once later steps are written, its test's step says little about the bug.
 */
export function stepToRevisit(result: StepEvidence): number | undefined {
  const { steps = [], tests, cause } = result;
  const test = counterexampleOf(result);
  const number = test && stepOfFailure(test, steps);
  if (!test || number === undefined) return undefined;
  const step = steps[number - 1];
  if (!step || step.hasCheckpoint || step.example === test.name) return number;
  const isPastStep = steps.slice(number).some((later) => isWritten(later, steps, tests));
  const blamedSteps = steps.filter(({ functions }) => cause && functions.includes(cause.function));
  if (cause && !blamedSteps.includes(step)) return isPastStep || passesExample(step, tests) ? undefined : number;
  return !isPastStep || isTable(test) || blamedSteps.length === 1 ? number : undefined;
}

/**
 * Whether a step passes the tests that are aimed at its own code: its example, its tables, or without tables its first
 * test, which is the plainest. Its other tests may pass before it is written, unless they need a new function.
 */
function isWritten(step: TaskStep, steps: readonly TaskStep[], tests: readonly TestResult[]): boolean {
  const number = steps.indexOf(step) + 1;
  const own = tests.filter((test) => test.step === number);
  const passed = own.filter(({ verdict }) => verdict === 'pass');
  if (passed.length === 0) return false;
  if (!isRevisionStep(number, steps) && 2 * passed.length >= own.length) return true;
  const tables = own.filter(({ suite }) => suite === 'unit');
  const aimed = tables.length > 0 ? tables : own.slice(0, 1);
  return passesExample(step, tests) || aimed.every((test) => passed.includes(test));
}

function passesExample({ example }: TaskStep, tests: readonly TestResult[]): boolean {
  return tests.some(({ name, verdict }) => name === example && verdict === 'pass');
}

function isTable({ suite, failure }: TestResult): boolean {
  return suite === 'unit' || failure?.rows !== undefined;
}
