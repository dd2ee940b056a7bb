import { posix } from 'node:path';
import { adviceFor } from '../../diagnosis/advice.ts';
import { isSolved } from '../../results/is-conclusive.ts';
import type { TaskResult } from '../../results/model.ts';
import { hintedStep } from '../views/hinted-step.ts';
import { walkthroughOf } from '../../study/folds.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../support/escape.ts';
import { investigationsOf } from '../views/next-view.ts';
import { hintsFor } from '../views/hint-sequence.ts';
import { hintHeading } from '../views/hints.ts';
import { solvedNextView, solvedView } from '../views/solved-view.ts';
import { failuresFirst, taskView } from '../views/view.ts';
import { taskFolder } from '../../workbook/task-folders.ts';
import type { Prose } from './prose-html.ts';
import { drawnTask, type DrawnTask, type DrawnTest } from './picture-view.ts';

/** Link targets, relative to the page. */
export interface PageLinks {
  /** The workbook's `tasks` folder. */
  readonly tasks: string;
  /** Interactive pages for failing runs, keyed by test anchor. */
  readonly playPages: ReadonlyMap<string, string>;
}

/** A task's result, as the HTML report shows it. */
export interface OutcomeView extends DrawnTask {
  /** Failures come first. */
  readonly results: readonly ReportedTest[];
  /** The run to watch. It is shown with the counterexample, instead of under its test. */
  readonly watched: (ReportedTest & { readonly isCounterexample: boolean }) | null;
  /** A class's feedback leaves the tests open, because they account for its marks. */
  readonly areTestsFolded: boolean;
  /** The first of the hints that `grade hint` gives. */
  readonly hint: HintView | null;
}

interface ReportedTest extends DrawnTest {
  /** Links to the run's interactive page, or is empty. */
  readonly player: string;
  readonly isRunShownAbove: boolean;
}

export interface HintView {
  /** Such as `Hint 1 of 3: a question`. */
  readonly title: string;
  readonly paragraphs: readonly string[];
  readonly items: readonly string[];
  /** The Markdown that follows the text, if any. */
  readonly walkthrough: Prose | null;
  /** Can be opened only after this one. */
  readonly next: HintView | null;
}

export function outcomeView(
  result: TaskResult,
  workbook: Workbook,
  root: string,
  { playPages, tasks: tasksLink }: PageLinks,
): OutcomeView {
  const view = drawnTask(taskView(result, root));
  const isOwnTask = workbook.tasks.some(({ id }) => id === result.task);
  const featured = view.results[view.featuredRun ?? -1];
  const reported = (test: DrawnTest): ReportedTest => ({
    ...test,
    player: playPages.get(test.anchor) ?? '',
    isRunShownAbove: test === featured,
  });
  const isCounterexample = view.featuredRun === view.counterexample?.testIndex;
  const followUp =
    isOwnTask && isSolved(result) ? solvedNextView(solvedView(root, result, workbook.questions, workbook.tasks)) : null;
  const hint = isOwnTask ? firstHint(result, workbook, tasksLink) : null;
  // The page has the hints themselves.
  const hintCommand = hint && investigationsOf(result).hint?.command;
  const next = view.next && {
    ...view.next,
    commands: view.next.commands.filter(({ command }) => command !== hintCommand),
  };
  return {
    ...view,
    next: followUp?.commands.length ? followUp : next,
    results: failuresFirst(view.results).map(reported),
    watched: featured?.failure ? { ...reported(featured), isCounterexample } : null,
    areTestsFolded: isOwnTask && view.counterexample !== null,
    hint,
  };
}

function firstHint(
  result: TaskResult,
  { tasks, mistakes, checklist, lessons }: Workbook,
  tasksLink: string,
): HintView | null {
  const task = tasks.find(({ id }) => id === result.task);
  const step = task && hintedStep(result, task)?.number;
  const markdown = step === undefined ? undefined : walkthroughOf(lessons.get(result.task) ?? '', step);
  const advice = adviceFor(result);
  if (advice.kind !== 'mistake' && advice.kind !== 'counterexample') return null;
  const sequence = hintsFor(result, advice, {
    catalogue: { mistakes, checklist },
    walkthroughStep: markdown === undefined ? undefined : step,
  });
  if (!sequence) return null;
  const folder = posix.join(tasksLink, '..', taskFolder(result.task));
  return sequence.hints.reduceRight<HintView | null>(
    (next, { paragraphs, items = [], hasWalkthrough }, i) => ({
      title: hintHeading(sequence, i),
      paragraphs: paragraphs.map(escapeText),
      items: items.map(escapeText),
      walkthrough: hasWalkthrough && markdown ? { markdown, folder } : null,
      next,
    }),
    null,
  );
}
