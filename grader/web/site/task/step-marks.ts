import { functionsRightSoFar } from '../../../report/views/early-check-view.ts';
import { stepsView } from '../../../report/views/steps-view.ts';
import { failedTestsOf } from '../../../results/counterexample.ts';
import { isSolved } from '../../../results/is-conclusive.ts';
import type { TaskResult } from '../../../results/model.ts';
import { stepProgress, type StepStatus } from '../../../results/step-progress.ts';
import { formatList } from '../../../support/format-list.ts';

export interface StepMark {
  /** A step is `checked` if its functions are right so far, but its tests need functions that are not written yet. */
  readonly status: StepStatus | 'checked';
  readonly isCurrent: boolean;
}

const DESCRIPTIONS: Readonly<Record<StepMark['status'], string>> = {
  passed: 'passed',
  checked: 'right so far',
  failing: 'failing',
  written: 'written, not passed yet',
  untested: 'not passed yet',
  unwritten: 'not written yet',
};

/** Marks a step as failing only if the result's list of steps does. */
export function stepMarksOf(result: TaskResult): readonly StepMark[] {
  const rows = stepsView(result)?.rows;
  const right = failedTestsOf(result).length > 0 ? [] : functionsRightSoFar(result);
  return stepProgress(result).map(({ status, functions }, i) => {
    const row = rows?.[i];
    if (isSolved(result) && !result.withheldPoints) return { status: 'passed', isCurrent: false };
    if (status === 'written' && functions.every((name) => right.includes(name)))
      return { status: 'checked', isCurrent: false };
    if (row) return { status: row.status, isCurrent: row.isCurrent };
    const isDoubtful = status === 'failing' || functions.includes(result.cause?.function ?? '');
    return { status: isDoubtful ? 'written' : status, isCurrent: false };
  });
}

/** Such as `Steps 1 and 2 pass. Step 3 is right so far.`, or empty. */
export function describeGoodSteps(marks: readonly StepMark[]): string {
  const sentence = (wanted: StepMark['status'], ofOne: string, ofSeveral: string): readonly string[] => {
    const numbers = marks.flatMap(({ status }, i) => (status === wanted ? String(i + 1) : []));
    if (numbers.length === 0) return [];
    return [
      numbers.length === 1 ? `Step ${formatList(numbers)} ${ofOne}.` : `Steps ${formatList(numbers)} ${ofSeveral}.`,
    ];
  };
  return [...sentence('passed', 'passes', 'pass'), ...sentence('checked', 'is right so far', 'are right so far')].join(
    ' ',
  );
}

/** Updates the page's links to the lesson's steps, unless the lesson has other steps than the grader. */
export function showStepMarks(marks: readonly StepMark[]): void {
  const links = document.querySelectorAll<HTMLElement>('.step-marks a');
  if (links.length !== marks.length) return;
  for (const [i, { status, isCurrent }] of marks.entries()) {
    const link = links.item(i);
    link.dataset['status'] = status;
    link.title = `${link.dataset['heading'] ?? ''} (${DESCRIPTIONS[status]})`;
    link.setAttribute('aria-label', link.title);
    link.setAttribute('aria-current', isCurrent ? 'step' : 'false');
  }
}

/** Returns the address of each step's part of the lesson. */
export function stepLinks(): readonly string[] {
  return [...document.querySelectorAll<HTMLAnchorElement>('.step-marks a')].map(({ hash }) => hash);
}
