import { counterexampleOf, type FailedTestResult } from '../../results/counterexample.ts';
import type { TaskResult, TestResult } from '../../results/model.ts';
import { trapQuestionOf } from '../../results/planned-failure.ts';
import { titleOf } from '../../results/test-title.ts';
import { escapeText } from '../../support/escape.ts';
import { describeDifference } from './difference.ts';
import { readableText } from './readable-text.ts';

/** Introduces a step whose failure only shows that it is not begun. */
export interface PlannedView {
  /** What is still to do, or that the failure is planned. */
  readonly notice: string;
  /** What the lesson asks about a trap's run. Empty for another step, whose report shows no failure. */
  readonly question: string;
}

const TRAP_NOTICE = 'This failure is planned: it breaks the simple version that the lesson asked for.';

export function plannedView(result: TaskResult): PlannedView | null {
  const test = result.isPlannedFailure && counterexampleOf(result);
  if (!test) return null;
  const question = escapeText(trapQuestionOf(result) ?? '');
  return { question, notice: question === '' ? escapeText(readableText(describeToDo(test))) : TRAP_NOTICE };
}

function describeToDo(test: FailedTestResult): string {
  const { rows: [row] = [], violation, summary } = test.failure;
  const { got = violation ?? summary, expected } = row ? describeDifference(row) : {};
  const outcome = expected === undefined ? got.replace(/\.$/, '') : `${got}; expected ${expected}`;
  return `Still to do: “${row?.name ?? titleOf(test)}”. So far: ${outcome}.`;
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
