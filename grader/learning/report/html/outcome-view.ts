import { adviceFor } from '../../../grading/diagnosis/advice.ts';
import { shownLevel, type HintRecord } from '../../progress/hint-level.ts';
import type { ByTask } from '../../progress/task-records.ts';
import { predatesTests } from '../../../grading/results/outdated-result.ts';
import { outdatedText } from '../views/progress-text.ts';
import { isSolved } from '../../../grading/results/verdicts.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { hintedStep, hintHeading } from '../views/hints.ts';
import { walkthroughOf } from '../../study/folds.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { investigationsOf, lessonAddress } from '../views/next-view.ts';
import { hintsFor } from '../views/hint-sequence.ts';
import { solvedNextView, solvedView } from '../views/solved-view.ts';
import { failuresFirst, taskView } from '../views/view.ts';
import { withLinks, type FileLinker } from './file-links.ts';
import type { Prose } from './prose-html.ts';
import { drawnTask, type DrawnTask, type DrawnTest } from './picture-view.ts';

/** What a page has beside the results and the workbook. Links are relative to the page. */
export interface PageContext {
  readonly hintRecords: ByTask<HintRecord>;
  readonly linkTo: FileLinker;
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
  /** Says that the task's tests have changed since this result, or is empty. */
  readonly outdatedNotice: string;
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
  /** Whether `grade hint` has already shown it for this failure. */
  readonly isTaken: boolean;
  /** Can be opened only after this one. */
  readonly next: HintView | null;
}

export function outcomeView(
  result: TaskResult,
  workbook: Workbook,
  root: string,
  { playPages, linkTo, hintRecords }: PageContext,
): OutcomeView {
  const view = drawnTask(taskView(result, root));
  const task = workbook.tasks.find(({ id }) => id === result.task);
  const isOwnTask = task !== undefined;
  const isOutdated = isOwnTask && predatesTests(result, task);
  const featured = view.results[view.featuredRun ?? -1];
  const reported = (test: DrawnTest): ReportedTest => ({
    ...test,
    player: playPages.get(test.anchor) ?? '',
    isRunShownAbove: test === featured,
  });
  const isCounterexample = view.featuredRun === view.counterexample?.testIndex;
  const followUp =
    isOwnTask && isSolved(result) && !isOutdated
      ? solvedNextView(solvedView(root, result, workbook.questions, workbook.tasks))
      : null;
  const hint = isOwnTask ? firstHint(result, workbook, hintRecords[result.task]) : null;
  // The page has the hints themselves.
  const hintCommand = hint && investigationsOf(result).hint?.command;
  const next = view.next && {
    ...view.next,
    commands: view.next.commands.filter(({ command }) => command !== hintCommand),
  };
  const shownNext = followUp?.commands.length ? followUp : next;
  return {
    ...view,
    next: shownNext && withLinks(shownNext, linkTo),
    results: failuresFirst(view.results).map(reported),
    watched: featured?.failure ? { ...reported(featured), isCounterexample } : null,
    areTestsFolded: isOwnTask && view.counterexample !== null,
    hint,
    outdatedNotice: isOutdated ? outdatedText([result.task]) : '',
  };
}

function firstHint(
  result: TaskResult,
  { tasks, mistakes, checklist, lessons }: Workbook,
  record: HintRecord | undefined,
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
  const takenCount = shownLevel(record, sequence.id);
  const file = lessonAddress(result.task);
  return sequence.hints.reduceRight<HintView | null>(
    (next, { paragraphs, items = [], hasWalkthrough }, i) => ({
      title: hintHeading(sequence, i),
      paragraphs: paragraphs.map(escapeText),
      items: items.map(escapeText),
      walkthrough: hasWalkthrough && markdown ? { markdown, file } : null,
      isTaken: i < takenCount,
      next,
    }),
    null,
  );
}
