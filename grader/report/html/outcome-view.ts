import { adviceFor } from '../../diagnosis/advice.ts';
import { isSolved } from '../../results/is-conclusive.ts';
import type { TaskResult } from '../../results/model.ts';
import { hintedStep } from '../views/hinted-step.ts';
import { stepTextsOf } from '../../study/step-texts.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../support/escape.ts';
import { hintsFor, hintTitle } from '../views/hint-sequence.ts';
import { solvedNextView, solvedView } from '../views/solved-view.ts';
import { failuresFirst, taskView, type TaskView, type TestView } from '../views/view.ts';
import { drawnCounterexample, type DrawnCounterexample } from './picture-view.ts';

/** A task's result, as the HTML report shows it. */
export interface OutcomeView extends Omit<TaskView, 'results'> {
  readonly counterexample: DrawnCounterexample | null;
  /**
   * Failures come first. `isOpen` expands the failure that the terminal shows, and the run to draw. `player` links to the run's interactive page, or is
   * empty.
   */
  readonly results: readonly (TestView & { readonly isOpen: boolean; readonly player: string })[];
  /** The first of the hints that `grade hint` gives. */
  readonly hint: HintView | null;
}

export interface HintView {
  /** Such as `Hint 1 of 3: a question`. */
  readonly title: string;
  readonly text: string;
  /** Can be opened only after this one. */
  readonly next: HintView | null;
}

/** `playPages` has the links to interactive pages for failing runs, by test anchor. */
export async function outcomeView(
  result: TaskResult,
  workbook: Workbook,
  root: string,
  playPages: ReadonlyMap<string, string>,
): Promise<OutcomeView> {
  const view = taskView(result, root);
  const isOwnTask = workbook.tasks.some(({ id }) => id === result.task);
  const featured = [view.counterexample, view.featuredRun].map((one) => one && view.results[one.testIndex]);
  const followUp =
    isOwnTask && isSolved(result) ? solvedNextView(solvedView(root, result, workbook.questions, workbook.tasks)) : null;
  return {
    ...view,
    next: followUp?.commands.length ? followUp : view.next,
    counterexample: drawnCounterexample(view.counterexample),
    results: failuresFirst(view.results).map((test) => ({
      ...test,
      isOpen: featured.includes(test),
      player: playPages.get(test.anchor) ?? '',
    })),
    hint: isOwnTask ? await firstHint(result, workbook) : null,
  };
}

async function firstHint(result: TaskResult, { tasks, mistakes, lessons }: Workbook): Promise<HintView | null> {
  const hasSameStep = tasks.some((task) => task.id === result.task && hintedStep(result, task));
  const advice = adviceFor(result);
  if (advice.kind !== 'mistake' && advice.kind !== 'counterexample') return null;
  const sequence = await hintsFor(result, advice, {
    loadMistakes: () => Promise.resolve(mistakes),
    loadStepTexts: () => (hasSameStep ? stepTextsOf(lessons.get(result.task) ?? '') : []),
  });
  if (!sequence) return null;
  return sequence.hints.reduceRight<HintView | null>(
    (next, text, i, all) => ({
      title: `Hint ${i + 1} of ${all.length}: ${hintTitle(sequence, i + 1)}`,
      text: escapeText(text),
      next,
    }),
    null,
  );
}
