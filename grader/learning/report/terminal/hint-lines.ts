import { posix } from 'node:path';
import type { Advice } from '../../../grading/diagnosis/advice.ts';
import { capitalize } from '../../../base/text/grammar.ts';
import { hasFuzzTest } from '../../../grading/results/fuzz-test.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { typeErrorsOf } from '../../../grading/results/type-errors.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { linkTargets } from '../../../base/markdown/markdown.ts';
import type { Hint, HintSequence, HintedStep } from '../views/hints.ts';
import { formatTypeErrors } from '../views/type-errors-view.ts';
import type { ReportOptions } from './layout/paint.ts';
import { proseLines } from './layout/prose-lines.ts';
import { wrap, wrapAfter } from './layout/wrap.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { pointToStep, walkthroughTitle } from '../views/shared-texts.ts';

type OtherAdvice = Exclude<Advice, { kind: 'mistake' | 'counterexample' }>;

/** In watch mode, the report is above the advice, and keys replace the commands. */
const WATCH_ADVICE: Readonly<Partial<Record<OtherAdvice['kind'], string>>> = {
  'passed': 'All tests pass, so there is nothing to hint at. Key n goes to the next task.',
  'not-loaded': 'There are no hints until your file loads. Fix the error above, then save.',
  'unfinished': 'The last grading ended before anything had failed. Key r grades again.',
};

/** The part of a lesson that tells how to write a step's code. */
export interface Walkthrough {
  readonly step: HintedStep;
  readonly markdown: string;
  /** Whether this edition can show the step's code before the task is solved. */
  readonly hasSolution?: boolean;
}

/**
 * Formats hint number `level`, counted from 1. Past the last one, shows the walkthrough, or without one repeats the
 * last hint. In watch mode, suggests a key or a save instead of a command.
 */
export function hintLevelLines(
  result: TaskResult,
  { hints }: HintSequence,
  level: number,
  options: ReportOptions,
  isWatchMode: boolean,
  walkthrough?: Walkthrough,
): readonly string[] {
  const fix = `Fix it, then ${howToRetry(result, isWatchMode)}`;
  if (level > hints.length && walkthrough) return walkthroughLines(result, walkthrough, fix, options);
  const hint = hints[Math.min(level, hints.length) - 1];
  if (!hint) return [];
  const subtitle = level > hints.length ? 'the last hint again' : `hint ${level} of ${hints.length}, ${hint.title}`;
  const lines = [formatHeading(result, subtitle, options), ...hintBody(hint, options)];
  const ask = howToAsk(result, isWatchMode);
  if (level < hints.length) return [...lines, ...paragraphs([`The next hint: ${ask}`], options)];
  const next = walkthrough && !hint.hasWalkthrough ? offerWalkthrough(walkthrough, ask) : fix;
  return [
    ...lines,
    ...(walkthrough && hint.hasWalkthrough ? walkthroughBody(result, walkthrough, options) : []),
    ...paragraphs(
      [`That was the last hint. ${next}`, ...(walkthrough ? offerSolution(result, walkthrough) : [])],
      options,
    ),
  ];
}

function hintBody({ paragraphs: texts, items = [] }: Hint, options: ReportOptions): readonly string[] {
  const list = items.flatMap((item) => wrapAfter('  - ', escapeText(item), options.width));
  return [...paragraphs(texts, options), ...(list.length > 0 ? ['', ...list] : [])];
}

/** Formats the help for an unwritten step. Level 1 points to the step's text, and later levels show its walkthrough. */
export function unwrittenStepLines(
  result: TaskResult,
  walkthrough: Walkthrough,
  level: number | 'all',
  options: ReportOptions,
  isWatchMode: boolean,
): readonly string[] {
  if (level !== 'all' && level > 1)
    return walkthroughLines(result, walkthrough, `Write it, then ${howToRetry(result, isWatchMode)}`, options);
  const { number } = walkthrough.step;
  const pointer = [
    formatHeading(
      result,
      `step ${number} is not ${typeErrorsOf(result).length > 0 ? 'finished' : 'written'} yet`,
      options,
    ),
    ...paragraphs([...formatTypeErrors(result), `${pointToStep(walkthrough.step)}:\n${lessonOf(result)}`], options),
  ];
  return level === 'all'
    ? [...pointer, ...walkthroughSection(result, walkthrough, options)]
    : [...pointer, ...paragraphs([offerWalkthrough(walkthrough, howToAsk(result, isWatchMode))], options)];
}

/** Formats all hints with their background information. */
export function allHintLines(
  result: TaskResult,
  sequence: HintSequence,
  options: ReportOptions,
  walkthrough?: Walkthrough,
): readonly string[] {
  const { hints, background = [] } = sequence;
  return [
    formatHeading(result, 'all hints', options),
    ...hints.flatMap((hint, i) =>
      hint.hasWalkthrough
        ? []
        : ['', `  ${options.paint.strong(`${i + 1}. ${capitalize(hint.title)}`)}`, ...hintBody(hint, options)],
    ),
    ...paragraphs(background, options),
    ...(walkthrough ? walkthroughSection(result, walkthrough, options) : []),
  ];
}

/** Formats the advice for a result that has no hints. */
export function adviceLines(
  result: TaskResult,
  advice: OtherAdvice,
  { width }: ReportOptions,
  isWatchMode = false,
): readonly string[] {
  const inWatchMode = isWatchMode ? WATCH_ADVICE[advice.kind] : undefined;
  const sentences = inWatchMode === undefined ? sentencesFor(result, advice) : [inWatchMode];
  return sentences.flatMap((sentence) => wrap(escapeText(sentence), width));
}

function sentencesFor(result: TaskResult, advice: OtherAdvice): readonly string[] {
  const name = shortId(result.task);
  switch (advice.kind) {
    case 'passed':
      return [`${name} passed when it was graded last: there is nothing to hint at. npx grade shows what comes next.`];
    case 'not-loaded':
      return [
        `When ${name} was graded last, its file could not be loaded, so no test was run.`,
        advice.problem.message,
        `Fix that first, then: npx grade ${name}`,
      ];
    case 'not-written': {
      const typeErrors = formatTypeErrors(result);
      return typeErrors.length > 0
        ? typeErrors
        : [
            `${name} is not written yet, or only in part, so there is no mistake to hint at. What to write: ${lessonOf(result)}`,
          ];
    }
    case 'unfinished':
      return [`The last grading of ${name} ended before anything had failed. Grade it again: npx grade ${name}`];
  }
}

function howToAsk(result: TaskResult, isWatchMode: boolean): string {
  return isWatchMode ? 'key h' : `npx grade hint ${shortId(result.task)}${hasFuzzTest(result) ? ' --fuzz' : ''}`;
}

function howToRetry(result: TaskResult, isWatchMode: boolean): string {
  if (isWatchMode) return 'save.';
  const name = shortId(result.task);
  return hasFuzzTest(result) ? `try again: npx grade fuzz ${name}` : `grade again: npx grade ${name}`;
}

function lessonOf({ task }: TaskResult): string {
  return `${taskFolder(task)}/README.md`;
}

/** The command has a line of its own, so that it is never wrapped. */
function offerWalkthrough({ step }: Walkthrough, ask: string): string {
  return `Ask again to see ${walkthroughTitle(step.number)}:\n${ask}`;
}

function offerSolution({ task }: TaskResult, { step, hasSolution }: Walkthrough): readonly string[] {
  const command = `npx grade solution ${shortId(task)} --step ${step.number} --reveal`;
  return hasSolution ? [`Still stuck? See this step's code:\n${command}`] : [];
}

function walkthroughLines(
  result: TaskResult,
  walkthrough: Walkthrough,
  ending: string,
  options: ReportOptions,
): readonly string[] {
  return [
    formatHeading(result, walkthroughTitle(walkthrough.step.number), options),
    ...walkthroughBody(result, walkthrough, options),
    ...paragraphs([ending, ...offerSolution(result, walkthrough)], options),
  ];
}

function walkthroughSection(result: TaskResult, walkthrough: Walkthrough, options: ReportOptions): readonly string[] {
  return [
    '',
    `  ${options.paint.strong(capitalize(walkthroughTitle(walkthrough.step.number)))}`,
    ...walkthroughBody(result, walkthrough, options),
  ];
}

/** The prose keeps only the text of a link, so the targets follow it, relative to the workbook. */
function walkthroughBody(result: TaskResult, { markdown }: Walkthrough, options: ReportOptions): readonly string[] {
  const links = [...new Set(linkTargets(markdown))].map((target) => {
    if (URL.canParse(target)) return target;
    return target.startsWith('#') ? lessonOf(result) + target : posix.join(taskFolder(result.task), target);
  });
  return [
    '',
    ...proseLines(markdown, options),
    ...(links.length > 0 ? ['', ...links.map((link) => escapeText(`  See ${link}`))] : []),
  ];
}

function formatHeading({ task, title }: TaskResult, subtitle: string, { paint }: ReportOptions): string {
  return `${paint.strong(`${shortId(task)} ${escapeText(title)}`)}: ${subtitle}`;
}

function paragraphs(texts: readonly string[], { width }: ReportOptions): readonly string[] {
  return texts.flatMap((text) => [
    '',
    ...wrap(escapeText(text.trim()), width - 2).map((line) => (line === '' ? '' : `  ${line}`)),
  ]);
}
