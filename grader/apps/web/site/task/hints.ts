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
import { noteVisitToSolution } from './solution-visit.ts';
import { typeErrorsOf } from '../../../../grading/results/type-errors.ts';
import { unwrittenStepSequenceId } from '../../../../learning/progress/hint-level.ts';
import { sitePointers } from './site-pointers.ts';
import { walkthroughId } from '../../../../grading/workbook/lesson-links.ts';
import { messageOf } from '../../../../base/text/message-of.ts';
import { pointToStep, walkthroughTitle } from '../../../../learning/report/views/shared-texts.ts';
import { withCodeSpans } from '../code-spans.ts';
import { keepFormulasWhole } from '../layout/keep-formulas-whole.ts';

/** Returns the step that the result's hints are about, if the lesson on this page has its walkthrough. */
export function stepWithWalkthrough(result: TaskResult, task: Task): HintedStep | undefined {
  const step = hintedStep(result, task);
  return step && document.getElementById(walkthroughId(step.number)) ? step : undefined;
}

/** The hints of a task's page. */
export class HintPanel {
  readonly #task: Task;
  readonly #workspace: Workspace;
  readonly #allowsReveal: boolean;

  constructor(task: Task, workspace: Workspace, allowsReveal: boolean) {
    this.#task = task;
    this.#workspace = workspace;
    this.#allowsReveal = allowsReveal;
  }

  /** Goes to the hints that the learner has already taken for this failure, or else takes the first one. */
  async open(parent: HTMLElement, result: TaskResult): Promise<void> {
    try {
      const help = await this.#helpFor(result);
      if (!help) return;
      this.#fill(parent, help, this.#levelOf(help) || this.#advance(help));
      goToLastHint(parent);
    } catch (error) {
      parent.replaceChildren(retryNotice(messageOf(error), () => void this.open(parent, result)));
      parent.hidden = false;
    }
  }

  /** Shows the hints already taken for this failure, if any. It takes no hint, and leaves the focus where it is. */
  async showTaken(parent: HTMLElement, result: TaskResult): Promise<void> {
    if (!this.#workspace.hasTakenHints(this.#task.id)) return;
    // The Hint button tries again, and reports the error.
    const help = await this.#helpFor(result).catch(() => undefined);
    const level = help ? this.#levelOf(help) : 0;
    if (help && level > 0 && parent.hidden) this.#fill(parent, help, level);
  }

  #levelOf({ id }: Help): number {
    return this.#workspace.hintLevel(this.#task.id, id);
  }

  #advance({ id }: Help): number {
    return this.#workspace.advanceHintLevel(this.#task.id, id);
  }

  async #helpFor(result: TaskResult): Promise<Help | undefined> {
    const task = this.#task;
    const step = stepWithWalkthrough(result, task);
    const sequence = await loadHints(result, task);
    const solution = this.#allowsReveal ? [solutionLink(task, step)] : [];
    if (!sequence) return step && helpForUnwrittenStep(result, step, task.manifest.checkpoints ? solution : []);
    const needsLink = step && !sequence.hints.at(-1)?.hasWalkthrough;
    return {
      id: sequence.id,
      hints: sequence.hints.map((hint, i) => {
        const element = hintElement({ ...hint, title: hintHeading(sequence, i) });
        if (step && hint.hasWalkthrough) element.append(copyWalkthrough(step));
        return { title: hint.title, element };
      }),
      links: [...(needsLink ? [walkthroughLink(step)] : []), ...solution],
    };
  }

  #fill(parent: HTMLElement, help: Help, level: number): void {
    const next = help.hints[level];
    const showNext = (): void => {
      this.#fill(parent, help, this.#advance(help));
      goToLastHint(parent);
    };
    parent.replaceChildren(
      ...help.hints.slice(0, level).map(({ element }) => element),
      ...(next ? [htmlButton(`Next hint: ${next.title}`, showNext)] : help.links),
    );
    parent.hidden = false;
  }
}

/** All that can be shown for one failure. */
interface Help {
  /** The id under which its level is stored. */
  readonly id: string;
  readonly hints: readonly { readonly title: string; readonly element: HTMLElement }[];
  /** Offered after the last hint. */
  readonly links: readonly HTMLElement[];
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

function copyWalkthrough({ number }: HintedStep): HTMLElement {
  const summary = document.getElementById(walkthroughId(number));
  const body = [...(summary?.parentElement?.children ?? [])].filter((child) => child !== summary);
  return html(
    'div',
    { class: 'prose' },
    body.map((child) => child.cloneNode(true) as HTMLElement),
  );
}

function helpForUnwrittenStep(result: TaskResult, step: HintedStep, solution: readonly HTMLElement[]): Help {
  const title = `Step ${step.number} is not written yet`;
  const text = `${pointToStep(step)}. If that is not enough, its walkthrough tells you how to write the code.`;
  return {
    id: unwrittenStepSequenceId(step.number, typeErrorsOf(result).length),
    hints: [{ title, element: hintElement({ title, paragraphs: [text] }) }],
    links: [walkthroughLink(step), ...solution],
  };
}

/** Following the link opens the fold in the lesson. */
function walkthroughLink({ number }: HintedStep): HTMLElement {
  return html('a', { href: `#${walkthroughId(number)}` }, `Open ${walkthroughTitle(number)}`);
}

function solutionLink({ id, manifest }: Task, step: HintedStep | undefined): HTMLElement {
  const [query, label] = step && manifest.checkpoints ? [`&step=${step.number}`, ` of step ${step.number}`] : ['', ''];
  const href = siteUrl(`solutions/?task=${id}${query}`).href;
  const link = html('a', { href }, `Still stuck? See the solution${label}`);
  link.addEventListener('click', noteVisitToSolution);
  return link;
}

function goToLastHint(parent: HTMLElement): void {
  const last = [...parent.querySelectorAll<HTMLElement>(':scope > div')].at(-1);
  last?.focus({ preventScroll: true });
  parent.lastElementChild?.scrollIntoView({ block: 'nearest' });
  // A walkthrough may be taller than the pane.
  last?.firstElementChild?.scrollIntoView({ block: 'nearest' });
}

function hintElement({ title, paragraphs, items = [] }: Hint): HTMLElement {
  const contentOf = (text: string): readonly (string | Node)[] => withCodeSpans(escapeText(text.trim()));
  const list = items.map((item) => html('li', {}, contentOf(item)));
  const element = html('div', { tabindex: -1 }, [
    html('h3', {}, title),
    ...paragraphs.map((text) => html('p', { class: 'text' }, contentOf(text))),
    ...(list.length > 0 ? [html('ul', {}, list)] : []),
  ]);
  keepFormulasWhole(element);
  return element;
}
