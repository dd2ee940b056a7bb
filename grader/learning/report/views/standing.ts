import type { TaskStatus } from '../../progress/task-status.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { isConclusive, isSolved, hasPassingCode } from '../../../grading/results/verdicts.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { testsAddedSince } from '../../../grading/results/outdated-result.ts';
import { trapQuestionOf } from '../../../grading/results/planned-failure.ts';
import { currentStep, stepProgress, type StepStatus } from '../../../grading/results/step-progress.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plannedStatus } from './planned-view.ts';
import { namedMistakes } from './slip-hints.ts';

/** Where a learner stands in one task. The terminal, the reports and the site's home all show this. */
export interface Standing {
  /** A `planned` failure belongs to the lesson. A task is `begun` if it has neither passed nor failed. */
  readonly state: 'solved' | 'failing' | 'planned' | 'begun' | 'not-begun';
  readonly steps: readonly StandingStep[];
  /** Such as `Step 2 of 4: Handle replies`. Empty unless the task is started and unsolved. */
  readonly step: string;
  /** The most likely mistake, or empty. */
  readonly mistake: string;
  /** What the lesson asks about a planned failure. Empty for another failure, and for one that may come from an attempt. */
  readonly question: string;
}

export type StandingSummary = Omit<Standing, 'steps'>;

export interface StandingStep {
  readonly number: number;
  readonly title: string;
  readonly state: StepState;
  readonly mark: string;
  /** The text equivalent of `mark`. */
  readonly status: string;
  readonly isCurrent: boolean;
}

type StepState = 'passed' | 'failing' | 'planned' | 'open';

const STEP_STATES: Readonly<Record<StepStatus, StepState>> = {
  passed: 'passed',
  failing: 'failing',
  planned: 'planned',
  untested: 'open',
  unwritten: 'open',
};

export const STEP_MARKS: Readonly<Record<StepState, Pick<StandingStep, 'mark' | 'status'>>> = {
  passed: { mark: '✓', status: 'passed' },
  failing: { mark: '✗', status: 'failing' },
  planned: { mark: '!', status: plannedStatus({}) },
  open: { mark: '', status: 'still to do' },
};

/** Returns a task's last result, unless an import or a restored version has replaced its points since. */
export function currentResult({ task, last }: TaskStatus, results: readonly TaskResult[]): TaskResult | undefined {
  return results.find((result) => result.task === task.id && isConclusive(result) && result.points === last);
}

/**
 * Uses the last result if there is one. The stored progress has only the points and the step. A task is `solved` exactly
 * if it counts as done, even if its tests have changed since the result.
 */
export function standingOf(status: TaskStatus, result: TaskResult | undefined): Standing {
  const { task, isDone, last, step = 0 } = status;
  if (result && !result.problem && isSolved(result) === isDone) return standingOfResult(result);
  const untested = result && !isDone ? testsAddedSince(result, task) : [];
  // Code that doesn't load earns nothing, and keeps the step of an earlier text.
  const current = isDone || (result && isSolved(result)) ? Infinity : last > 0 ? step : 0;
  const steps = (task.manifest.steps ?? []).map(({ title }, i) => {
    const tests = task.manifest.tests.filter((test) => test.step === i + 1);
    const hasPassed = i + 1 < current && tests.length > 0 && !tests.some((test) => untested.includes(test));
    return standingStep(i + 1, title, hasPassed ? 'passed' : 'open', i + 1 === current);
  });
  const state = isDone ? 'solved' : result?.problem ? 'failing' : last > 0 ? 'begun' : 'not-begun';
  return { state, steps, step: headingOf(steps), mistake: '', question: '' };
}

export function standingOfResult(result: TaskResult): Standing {
  const state = stateOf(result);
  const progress = stepProgress(result);
  const current = state === 'not-begun' || result.problem ? undefined : currentStep(progress);
  const steps = progress.map(({ number, title, status }) => {
    const stepState = number === result.failingLaterStep ? 'failing' : STEP_STATES[status];
    const step = standingStep(number, title, stepState, number === current?.number);
    // An assignment or an edition may leave out all of a step's tests.
    if (status === 'untested' && !result.tests.some((test) => test.step === number))
      return { ...step, mark: '–', status: 'has no tests here' };
    return stepState === 'planned' ? { ...step, status: plannedStatus(result) } : step;
  });
  const mistake = state === 'failing' && !result.isPlannedFailure ? namedMistakes(result)[0] : undefined;
  return {
    state,
    steps,
    step: headingOf(steps),
    mistake: escapeText(mistake?.title ?? ''),
    question: escapeText((state === 'planned' && !result.mayBeAttempted && trapQuestionOf(result)) || ''),
  };
}

function stateOf(result: TaskResult): Standing['state'] {
  if (isSolved(result)) return 'solved';
  if (result.problem) return 'failing';
  if (!counterexampleOf(result)) return result.tests.some(hasPassingCode) ? 'begun' : 'not-begun';
  if (!result.isPlannedFailure) return 'failing';
  return currentStep(stepProgress(result))?.status === 'planned' ? 'planned' : 'begun';
}

function standingStep(number: number, title: string, state: StepState, isCurrent: boolean): StandingStep {
  return { number, title: escapeText(title), state, ...STEP_MARKS[state], isCurrent };
}

function headingOf(steps: readonly StandingStep[]): string {
  const current = steps.find(({ isCurrent }) => isCurrent);
  return current ? `Step ${current.number} of ${steps.length}: ${current.title}` : '';
}
