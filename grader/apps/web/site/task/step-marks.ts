import type { TaskResult } from '../../../../grading/results/model.ts';
import { currentStep, stepProgress, type StepStatus } from '../../../../grading/results/step-progress.ts';
import { isSolved } from '../../../../grading/results/verdicts.ts';
import { plannedStatus } from '../../../../learning/report/views/planned-view.ts';
import { html } from '../../viewer/elements.ts';

export interface StepMark {
  readonly status: StepStatus;
  readonly isCurrent: boolean;
  /** Replaces the usual words for `status`. */
  readonly description?: string;
}

const DESCRIPTIONS: Readonly<Record<StepStatus, string>> = {
  passed: 'passed',
  failing: 'failing',
  planned: plannedStatus({}),
  untested: 'not passed yet',
  unwritten: 'not written yet',
};

export function stepMarksOf(result: TaskResult): readonly StepMark[] {
  const steps = stepProgress(result);
  const current = currentStep(steps);
  const isComplete = isSolved(result) && !result.withheldPoints;
  return steps.map((step) => ({
    status: isComplete ? 'passed' : step.status,
    isCurrent: step === current,
    ...(step.status === 'planned' && { description: plannedStatus(result) }),
  }));
}

/** Updates the links to the steps and the current requirement, unless the lesson has other steps than the grader. */
export function showStepMarks(marks: readonly StepMark[]): void {
  const links = document.querySelectorAll<HTMLElement>('.step-marks a');
  if (links.length !== marks.length) return;
  showRequirement(stepLinks()[marks.findIndex(({ isCurrent }) => isCurrent)]);
  for (const [i, { status, isCurrent, description = DESCRIPTIONS[status] }] of marks.entries()) {
    const link = links.item(i);
    link.dataset['status'] = status;
    link.title = `${link.dataset['heading'] ?? ''} (${description})`;
    link.setAttribute('aria-label', link.title);
    link.setAttribute('aria-current', isCurrent ? 'step' : 'false');
  }
}

/** Returns the address of each step's part of the lesson. */
export function stepLinks(): readonly string[] {
  return [...document.querySelectorAll<HTMLAnchorElement>('.step-marks a')].map(({ hash }) => hash);
}

const OPENING = 'Your code must';

/** Repeats what the lesson requires in the step that `stepLink` leads to. Hides the box if there is nothing to repeat. */
export function showRequirement(stepLink = ''): void {
  const box = document.getElementById('requirement');
  if (!box) return;
  const heading = document.getElementById(decodeURIComponent(stepLink.slice(1)));
  const copies = (heading ? requirementAfter(heading) : []).map((block) => block.cloneNode(true));
  box.hidden = copies.length === 0;
  box.replaceChildren(
    html('summary', {}, heading?.textContent ?? ''),
    html('div', { 'class': 'prose', 'tabindex': 0, 'role': 'group', 'aria-label': 'What this step requires' }, copies),
  );
  box.scrollTop = 0;
}

/** The requirement ends at the next fold, because folds hold the answers. */
function requirementAfter(heading: Element): readonly Element[] {
  const blocks: Element[] = [];
  for (let next = heading.nextElementSibling; next && !next.matches('h2, h3'); next = next.nextElementSibling) {
    if (blocks.length === 0 && !next.textContent.startsWith(OPENING)) continue;
    if (next.matches('details') || next.querySelector('details')) break;
    blocks.push(next);
  }
  return blocks;
}
