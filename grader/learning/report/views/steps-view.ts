import {
  currentStep,
  stepProgress,
  type SteppedResult,
  type StepProgress,
  type StepStatus,
} from '../../../grading/results/step-progress.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { plural } from '../../../base/text/plural.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { formatList } from '../../../base/text/format-list.ts';

/** The learner's position among a task's steps. */
export interface StepsView {
  /** Such as `Step 2 of 4: Handle replies`. */
  readonly heading: string;
  /** Such as `steps 1 and 3 pass`, or empty. */
  readonly passing: string;
  /** Such as `Steps 1 and 3 pass.`, or empty. */
  readonly passingSentence: string;
  /** Such as `3 of 15 examples pass`. For a step without a failing example, it equals `passing`. */
  readonly tally: string;
  readonly rows: readonly StepRow[];
}

export interface StepRow {
  readonly mark: string;
  readonly tone: 'good' | 'bad' | 'open';
  /** The step's number and title. */
  readonly label: string;
  readonly status: StepStatus;
  readonly isCurrent: boolean;
}

const APPEARANCE: Readonly<Record<StepStatus, Pick<StepRow, 'mark' | 'tone'>>> = {
  passed: { mark: '✓', tone: 'good' },
  failing: { mark: '✗', tone: 'bad' },
  planned: { mark: '!', tone: 'open' },
  untested: { mark: '·', tone: 'open' },
  unwritten: { mark: '·', tone: 'open' },
};

/** Returns null if the task has no steps, or if none of them needs work. */
export function stepsView(
  result: SteppedResult & Pick<TaskResult, 'isPartial' | 'failingLaterStep'>,
): StepsView | null {
  const steps = stepProgress(result);
  const current = currentStep(steps);
  if (!current) return null;
  const passing = describePassing(steps);
  return {
    heading: escapeText(`Step ${current.number} of ${steps.length}: ${current.title}`),
    passing,
    tally: (!result.isPartial && countExamples(result.tests.filter(({ step }) => step === current.number))) || passing,
    passingSentence: passing === '' ? '' : `S${passing.slice(1)}.`,
    rows: steps.map(({ number, title, status }) => ({
      ...APPEARANCE[number === result.failingLaterStep ? 'failing' : status],
      ...(number === current.number && { mark: '>' }),
      label: escapeText(`${number}. ${title}`),
      status,
      isCurrent: number === current.number,
    })),
  };
}

/** Returns a sentence about a later step that is written and fails, or an empty text. */
export function describeLaterFailure({ failingLaterStep }: TaskResult): string {
  return failingLaterStep === undefined ? '' : `Your code for step ${failingLaterStep} fails a test.`;
}

/** A test ends at its first failing table, so only the examples that ran are counted. */
function countExamples(tests: readonly TestResult[]): string | undefined {
  let [tried, failed] = [0, 0];
  for (const { reach, failure: { rowCount = 0, rows = [] } = {} } of tests) {
    tried += (reach?.['rows'] ?? 0) + rowCount;
    failed += Math.min(rowCount, rows.length);
  }
  return failed === 0
    ? undefined
    : `${tried - failed} of ${plural(tried, 'example')} ${tried - failed === 1 ? 'passes' : 'pass'}`;
}

function describePassing(steps: readonly StepProgress[]): string {
  const numbers = steps.filter(({ status }) => status === 'passed').map(({ number }) => String(number));
  if (numbers.length === 0) return '';
  const isRange = numbers.length > 2 && Number(numbers.at(-1)) - Number(numbers[0]) === numbers.length - 1;
  if (isRange) return `steps ${numbers[0]} to ${numbers.at(-1)} pass`;
  return numbers.length === 1 ? `step ${formatList(numbers)} passes` : `steps ${formatList(numbers)} pass`;
}
