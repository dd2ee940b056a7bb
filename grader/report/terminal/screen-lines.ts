import { plural } from '../../support/plural.ts';
import type { NextView } from '../views/next-view.ts';
import type { TaskView, TestView } from '../views/view.ts';
import { linesOf, paragraphBlocks, type Block } from './blocks.ts';
import { counterexampleBlocks } from './counterexample-lines.ts';
import type { ReportOptions } from './paint.ts';
import { stepSummaryLines } from './step-lines.ts';
import { nextLines, taskViewLines, titleLine, typeErrorLines } from './task-lines.ts';
import { wrapAfter } from './wrap.ts';

/**
 * Formats a task's short report: its counterexample, the likely mistake and the commands that show more. If nothing
 * failed, shows only the totals and the next function to write.
 */
export function screenLines(task: TaskView, options: ReportOptions): readonly string[] {
  return linesOf(screenBlocks(task, options));
}

/** The short report in blocks. In watch mode, keys replace the commands. */
export function screenBlocks(task: TaskView, options: ReportOptions, hasKeys = false): readonly Block[] {
  const { counterexample, results, steps } = task;
  const score: Block = { kind: 'score', lines: [titleLine(task, options)] };
  const shown = counterexample && results[counterexample.testIndex];
  if (hasNoFailure(task) || !shown) {
    const [, ...lines] = taskViewLines(hasNoFailure(task) ? { ...task, results: [] } : task, options);
    return [score, ...reportParagraphs(lines)];
  }
  return [
    score,
    { kind: 'step', section: 'the step', lines: steps ? stepSummaryLines(steps, options) : [] },
    ...explanationBlocks(task, options),
    ...reportParagraphs(hasKeys ? [] : nextLines(followUpCommands(task, shown), options)),
  ];
}

export function reportParagraphs(lines: readonly string[]): readonly Block[] {
  return paragraphBlocks(lines, 'paragraph', 'the report');
}

/** Formats the first type error whose code ran, the counterexample and the likely mistake. */
export function explanationLines(task: TaskView, options: ReportOptions): readonly string[] {
  return linesOf(explanationBlocks(task, options));
}

function explanationBlocks(
  { counterexample, diagnoses, relevantTypeErrors }: TaskView,
  options: ReportOptions,
): readonly Block[] {
  const { width, paint } = options;
  return [
    {
      kind: 'type-error',
      section: 'a type error',
      lines: relevantTypeErrors.slice(0, 1).flatMap((text) => typeErrorLines(text, options)),
    },
    ...(counterexample ? counterexampleBlocks(counterexample, options) : []),
    {
      kind: 'diagnosis',
      section: 'a likely mistake',
      lines: diagnoses
        .filter(({ isSeparate }) => !isSeparate)
        .slice(0, 1)
        .flatMap(({ lead, title }) => wrapAfter('  ', `${lead}: ${title}`, width).map(paint.strong)),
    },
  ];
}

function hasNoFailure({ results }: TaskView): boolean {
  return results.length > 0 && results.every(({ tone, status }) => tone === 'good' || status === 'not written yet');
}

function followUpCommands(task: TaskView, shown: TestView): NextView {
  const { id, rerunArguments, isReference, results } = task;
  const failing = results.filter(({ tone }) => tone === 'bad').length;
  return {
    sentence: '',
    commands: [
      ...(isReference ? [] : [{ command: `npx grade hint ${id}`, does: 'a hint, one step at a time' }]),
      ...replayCommands(task, shown),
      { command: `npx grade ${rerunArguments} --details`, does: `${plural(failing, 'failing test')} in full` },
    ],
  };
}

function replayCommands({ rerunArguments, results, featuredRun }: TaskView, shown: TestView): NextView['commands'] {
  const featured = featuredRun && results[featuredRun.testIndex];
  const run = [shown, ...(featured ? [featured] : []), ...results].find(({ replay }) => replay !== '');
  if (!run) return [];
  const command = `npx grade replay ${rerunArguments}${run.seed === null ? '' : ` --seed ${run.seed}`}`;
  if (run === shown) return [{ command, does: 'this run, event by event' }];
  const isOnlyRun = results.every((other) => other === run || (other.replay === '' && other.sameAs === null));
  return [{ command: isOnlyRun ? command : run.replay, does: 'a cluster run that also fails' }];
}
