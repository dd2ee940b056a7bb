import { currentStep, stepProgress, type StepProgress, type StepStatus } from '../../results/step-progress.ts';
import { stepToRevisit, type StepEvidence } from '../../results/step-to-revisit.ts';
import { escapeText } from '../../support/escape.ts';
import { formatList } from '../../support/format-list.ts';

/** The learner's position among a task's steps. */
export interface StepsView {
  /** Such as `Step 2 of 4: Handle replies`. */
  readonly heading: string;
  /** Such as `steps 1 and 3 pass`, or empty. */
  readonly passing: string;
  /** Such as `Steps 1 and 3 pass.`, or empty. */
  readonly passingSentence: string;
  readonly rows: readonly StepRow[];
}

export interface StepRow {
  readonly mark: string;
  readonly tone: 'good' | 'bad' | 'open';
  /** The step's number and title. */
  readonly label: string;
  readonly note: string;
  readonly status: StepStatus;
  readonly isCurrent: boolean;
}

const APPEARANCE: Readonly<Record<StepStatus, Pick<StepRow, 'mark' | 'tone' | 'note'>>> = {
  passed: { mark: '✓', tone: 'good', note: '' },
  failing: { mark: '✗', tone: 'bad', note: '' },
  written: { mark: '~', tone: 'open', note: 'written, not fully tested yet' },
  untested: { mark: '·', tone: 'open', note: '' },
  unwritten: { mark: '·', tone: 'open', note: '' },
};

/** Returns null if the task has no steps, or if none of them is known to need work. */
export function stepsView(result: StepEvidence): StepsView | null {
  const progress = stepProgress(result);
  const current = currentStep(progress);
  if (!current || (current.status === 'failing' && current.number !== stepToRevisit(result))) return null;
  const blamed = result.cause?.function ?? '';
  // If the current step doesn't change the faulty function, the bug is in another step, whose tests may have missed it.
  const isSuspect = ({ status, functions }: StepProgress): boolean =>
    !current.hasCheckpoint && status === 'passed' && functions.includes(blamed) && !current.functions.includes(blamed);
  const steps = progress.map((step): StepProgress => (isSuspect(step) ? { ...step, status: 'written' } : step));
  const passing = describePassing(steps);
  return {
    heading: escapeText(`Step ${current.number} of ${steps.length}: ${current.title}`),
    passing,
    passingSentence: passing === '' ? '' : `S${passing.slice(1)}.`,
    rows: steps.map(({ number, title, status }) => ({
      ...APPEARANCE[status],
      ...(number === current.number && { mark: '>' }),
      label: escapeText(`${number}. ${title}`),
      status,
      isCurrent: number === current.number,
    })),
  };
}

function describePassing(steps: readonly StepProgress[]): string {
  const numbers = steps.filter(({ status }) => status === 'passed').map(({ number }) => String(number));
  if (numbers.length === 0) return '';
  return numbers.length === 1 ? `step ${formatList(numbers)} passes` : `steps ${formatList(numbers)} pass`;
}
