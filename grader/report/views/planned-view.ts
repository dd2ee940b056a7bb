import { counterexampleOf } from '../../results/counterexample.ts';
import type { TaskResult, TestResult } from '../../results/model.ts';
import { trapQuestionOf } from '../../results/planned-failure.ts';
import { firstOpenStep } from '../../results/current-step.ts';
import { escapeText } from '../../support/escape.ts';

/** Introduces a step whose failure may only show that it is not begun. */
export interface PlannedView {
  /** Says that the step comes next, or that the failure is planned. */
  readonly notice: string;
  /** What the lesson asks about a trap's run. Empty for another step. */
  readonly question: string;
}

const TRAP_NOTICE = 'This failure is planned: it breaks the simple version that the lesson asked for.';

export function plannedView(result: TaskResult): PlannedView | null {
  if (!result.isPlannedFailure || !counterexampleOf(result)) return null;
  const question = escapeText(trapQuestionOf(result) ?? '');
  // The learner may have written this step together with the previous one, so the failure is shown too.
  const next = `Step ${firstOpenStep(result)} is next. This is what your code doesn’t handle yet:`;
  return { question, notice: question === '' ? next : TRAP_NOTICE };
}

/** Leaves the mistake and the suspect code of a planned failure to the hints. */
export function withoutAnswer(result: TaskResult): TaskResult {
  if (!result.isPlannedFailure) return result;
  const { cause: _cause, ...rest } = result;
  return { ...rest, diagnoses: [], tests: result.tests.map(withoutSuspects) };
}

function withoutSuspects(test: TestResult): TestResult {
  if (!test.failure) return test;
  const { frame: _frame, cause: _cause, ...failure } = test.failure;
  return { ...test, failure };
}
