import { escapeText } from '../../../base/text/escape.ts';
import { plural, formatList } from '../../../base/text/grammar.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { firstOpenStep } from '../../../grading/results/lesson-steps.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import {
  currentStep,
  stepProgress,
  type SteppedResult,
  type StepProgress,
  type StepStatus,
} from '../../../grading/results/step-progress.ts';
import type { Symptom } from '../../../harness/protocol/presentation.ts';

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

const SYMPTOMS: Readonly<Record<Symptom['kind'], string>> = {
  'throws-on-entries': 'fails while it handles log entries',
  'fails-on-snapshot': 'fails while it handles a snapshot',
  'snapshot-differs': 'has a different snapshot in each of the two runs',
  'result-after-snapshot': 'computed its result after it had installed a snapshot',
  'repeated-snapshots': 'keeps getting snapshots from the leader',
  'needs-discarded-entry': 'needs an entry that the leader has discarded',
};

/** Says how the failure of an earlier step's test relates to the blamed step or the one reached before, or is empty. */
export function describeSetback(result: TaskResult): string {
  const { reachedStep, steps = [] } = result;
  const { step, failure } = counterexampleOf(result) ?? {};
  const symptom = failure?.laterCode?.symptom;
  if (result.blamedStep !== undefined && symptom)
    return escapeText(`This test belongs to step ${step}, but ${symptom.node} ${SYMPTOMS[symptom.kind]}.`);
  if (reachedStep === undefined || !failure) return '';
  const passed = `Step ${firstOpenStep(result)} passed before`;
  const functions = steps[reachedStep - 1]?.functions;
  if (!functions) return `${passed}.`;
  const opening = `${passed}, and you had reached step ${reachedStep}.`;
  const { path } = failure;
  const called = functions.filter((name) => path && !path.uncalled.includes(name));
  if (called.length === 0) return opening;
  // With several calls, the older bug may be in any of them.
  const [only, ...others] = new Set(path?.calls.flatMap((call) => call.functions));
  const isKnown = failure.example && only !== undefined && others.length === 0 && !functions.includes(only);
  const noun = called.length === 1 ? 'function' : 'functions';
  return escapeText(
    `${opening} This failure runs the ${noun} ${formatList(called)} from step ${reachedStep}. Either your change is wrong, or it has exposed an older bug${isKnown ? ` in ${only} or its helpers` : ''}.`,
  );
}
