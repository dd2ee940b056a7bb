import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { trapQuestionOf } from '../../../grading/results/planned-failure.ts';
import { escapeText } from '../../../base/text/escape.ts';

/** Introduces a step whose failure may only show that it is not begun. */
export interface PlannedView {
  /** Says that the code doesn't handle the step yet, or that the failure is planned. */
  readonly notice: string;
  /** What the lesson asks about a trap's run. Empty for another step. */
  readonly question: string;
}

/** Names a planned failure's state. A wrong attempt may fail just as the simple version does. */
export function plannedStatus({ mayBeAttempted }: Pick<TaskResult, 'mayBeAttempted'>): string {
  return mayBeAttempted ? 'failing, perhaps as planned' : 'failing as planned';
}

export function plannedView(result: TaskResult): PlannedView | null {
  if (!result.isPlannedFailure || !counterexampleOf(result)) return null;
  const question = escapeText(trapQuestionOf(result) ?? '');
  // The learner may have written this step together with the previous one, so the failure is shown too.
  if (question === '') return { question, notice: "This is what your code doesn't handle yet:" };
  const notice = result.mayBeAttempted
    ? 'Unless you have attempted this step, this is planned.'
    : 'This failure is planned: it breaks the simple version.';
  return { question, notice };
}

/** Leaves the mistake and the cause of a planned failure to the hints, unless the failure may come from an attempt. */
export function withoutAnswer(result: TaskResult): TaskResult {
  if (!result.isPlannedFailure) return result;
  const { isPlannedFailure: _planned, ...ordinary } = result;
  if (result.mayBeAttempted) return ordinary;
  const { cause: _cause, ...rest } = result;
  return { ...rest, diagnoses: [], tests: result.tests.map(withoutCause) };
}

function withoutCause(test: TestResult): TestResult {
  if (!test.failure) return test;
  const { cause: _cause, ...failure } = test.failure;
  return { ...test, failure };
}
