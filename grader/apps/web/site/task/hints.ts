import { adviceFor } from '../../../../grading/diagnosis/advice.ts';
import { hintsFor } from '../../../../learning/report/views/hint-sequence.ts';
import {
  hintHeading,
  hintedStep,
  type Hint,
  type HintSequence,
  type HintedStep,
} from '../../../../learning/report/views/hints.ts';
import type { Task, TaskResult } from '../../../../grading/results/model.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { html, htmlButton } from '../../viewer/elements.ts';
import { siteUrl } from '../assets.ts';
import { catalogueOf } from '../language/client.ts';
import type { Workspace } from '../storage/workspace.ts';
import { retryNotice } from './retry-notice.ts';
import { sitePointers } from './site-pointers.ts';
import { walkthroughId } from '../../../../grading/workbook/lesson-links.ts';
import { messageOf } from '../../../../base/text/message-of.ts';
import { pointToStep, walkthroughTitle } from '../../../../learning/report/views/shared-texts.ts';
import { withCodeSpans } from '../code-spans.ts';

/** Returns the step that the result's hints are about, if the lesson on this page has its walkthrough. */
export function stepWithWalkthrough(result: TaskResult, task: Task): HintedStep | undefined {
  const step = hintedStep(result, task);
  return step && document.getElementById(walkthroughId(step.number)) ? step : undefined;
}

/** Shows the hints that the learner has already taken for this failure, or else the first one. */
export async function showHints(
  parent: HTMLElement,
  result: TaskResult,
  task: Task,
  workspace: Workspace,
  allowsReveal: boolean,
): Promise<void> {
  const step = stepWithWalkthrough(result, task);
  try {
    const sequence = await loadHints(result, task);
    const needsLink = step && !sequence?.hints.at(-1)?.hasWalkthrough;
    const furtherHelp = [
      ...(needsLink ? [walkthroughLink(step)] : []),
      ...(allowsReveal ? [solutionLink(task, step)] : []),
    ];
    if (!sequence)
      return step && showUnwrittenStep(parent, step, task.manifest.checkpoints ? furtherHelp : [walkthroughLink(step)]);
    const advance = (): number => workspace.advanceHintLevel(result.task, sequence.id);
    const level = workspace.hintLevel(result.task, sequence.id) || advance();
    showUpTo(level, parent, sequence, step, advance, furtherHelp);
  } catch (error) {
    parent.replaceChildren(
      retryNotice(messageOf(error), () => void showHints(parent, result, task, workspace, allowsReveal)),
    );
    parent.hidden = false;
  }
}

async function loadHints(result: TaskResult, task: Task): Promise<HintSequence | undefined> {
  const advice = adviceFor(result);
  if (advice.kind !== 'mistake' && advice.kind !== 'counterexample') return undefined;
  const hints = hintsFor(result, advice, {
    catalogue: await catalogueOf(result.task),
    walkthroughStep: stepWithWalkthrough(result, task)?.number,
    pointersFor: sitePointers,
  });
  // A stored result can name a mistake that this deployment no longer has.
  return hints ?? loadHints({ ...result, diagnoses: [] }, task);
}

function showUpTo(
  level: number,
  parent: HTMLElement,
  sequence: HintSequence,
  step: HintedStep | undefined,
  advance: () => number,
  furtherHelp: readonly HTMLElement[],
): void {
  const shown = sequence.hints.slice(0, level).map((hint, i) => {
    const element = hintElement({ ...hint, title: hintHeading(sequence, i) });
    if (step && hint.hasWalkthrough) element.append(copyWalkthrough(step));
    return element;
  });
  const next = sequence.hints[level];
  if (!next) return show(parent, shown, furtherHelp);
  const showNext = (): void => showUpTo(advance(), parent, sequence, step, advance, furtherHelp);
  show(parent, shown, [htmlButton(`Next hint: ${next.title}`, showNext)]);
}

function copyWalkthrough({ number }: HintedStep): HTMLElement {
  const summary = document.getElementById(walkthroughId(number));
  const body = [...(summary?.parentElement?.children ?? [])].filter((child) => child !== summary);
  return html(
    'div',
    { class: 'prose' },
    body.map((child) => child.cloneNode(true) as HTMLElement),
  );
}

function showUnwrittenStep(parent: HTMLElement, step: HintedStep, furtherHelp: readonly HTMLElement[]): void {
  const text = `${pointToStep(step)}. If that is not enough, its walkthrough tells you how to write the code.`;
  show(parent, [hintElement({ title: `Step ${step.number} is not written yet`, paragraphs: [text] })], furtherHelp);
}

/** Following the link opens the fold in the lesson. */
function walkthroughLink({ number }: HintedStep): HTMLElement {
  return html('a', { href: `#${walkthroughId(number)}` }, `Open ${walkthroughTitle(number)}`);
}

function solutionLink({ id, manifest }: Task, step: HintedStep | undefined): HTMLElement {
  const [query, label] = step && manifest.checkpoints ? [`&step=${step.number}`, ` of step ${step.number}`] : ['', ''];
  return html('a', { href: siteUrl(`solutions/?task=${id}${query}`).href }, `Still stuck? See the solution${label}`);
}

function show(parent: HTMLElement, hints: readonly HTMLElement[], controls: readonly HTMLElement[]): void {
  parent.replaceChildren(...hints, ...controls);
  parent.hidden = false;
  hints.at(-1)?.focus({ preventScroll: true });
  parent.lastElementChild?.scrollIntoView({ block: 'nearest' });
  // A walkthrough may be taller than the pane.
  hints.at(-1)?.firstElementChild?.scrollIntoView({ block: 'nearest' });
}

function hintElement({ title, paragraphs, items = [] }: Hint): HTMLElement {
  const contentOf = (text: string): readonly (string | Node)[] => withCodeSpans(escapeText(text.trim()));
  const list = items.map((item) => html('li', {}, contentOf(item)));
  return html('div', { tabindex: -1 }, [
    html('h3', {}, title),
    ...paragraphs.map((text) => html('p', { class: 'text' }, contentOf(text))),
    ...(list.length > 0 ? [html('ul', {}, list)] : []),
  ]);
}
