import type { Advice } from '../../diagnosis/advice.ts';
import { HINT_LEVELS } from '../../progress/hint-level.ts';
import { hasFuzzTest } from '../../results/fuzz-test.ts';
import type { TaskResult } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import { earlyCheckView } from '../views/early-check-view.ts';
import { hintTitle, type HintSequence } from '../views/hint-sequence.ts';
import { formatTypeErrors } from '../views/type-errors-view.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';
import { taskFolder } from '../../workbook/task-folders.ts';

type OtherAdvice = Exclude<Advice, { kind: 'mistake' | 'counterexample' }>;

/**
 * Formats hint number `step`, counted from 1. Past the last level, repeats that hint with what else is known. In
 * watch mode, suggests a key or a save instead of a command.
 */
export function hintLevelLines(
  result: TaskResult,
  sequence: HintSequence,
  step: number,
  options: ReportOptions,
  isWatchMode: boolean,
): readonly string[] {
  const { hints, lastTitle, afterLastHint } = sequence;
  const name = shortId(result.task);
  const isFuzz = hasFuzzTest(result);
  const again = isFuzz ? `try again: npx grade fuzz ${name}` : `grade again: npx grade ${name}`;
  const fix = isWatchMode ? 'Fix it, then save.' : `Fix it, then ${again}`;
  if (step > HINT_LEVELS) {
    const head = formatHeading(
      result,
      `the last hint again${lastTitle === 'the fix' ? ', and the fix in short' : ''}`,
      options,
    );
    return [head, ...paragraphs([hints[2], ...afterLastHint, fix], options)];
  }
  const head = formatHeading(result, `hint ${step} of ${HINT_LEVELS}, ${hintTitle(sequence, step)}`, options);
  const next =
    step < HINT_LEVELS
      ? `The next hint: ${isWatchMode ? 'key h' : `npx grade hint ${name}${isFuzz ? ' --fuzz' : ''}`}`
      : `That was the last hint. ${fix}`;
  return [head, ...paragraphs([hints[step - 1] ?? '', next], options)];
}

/** Formats all hint levels with their background information. */
export function allHintLines(
  result: TaskResult,
  { above, hints, below }: HintSequence,
  options: ReportOptions,
): readonly string[] {
  return [
    formatHeading(result, 'all hints', options),
    ...paragraphs([...above, ...hints.map((hint, i) => `${i + 1}. ${hint}`), ...below], options),
  ];
}

/** Formats the advice for a result that has no hints. */
export function adviceLines(result: TaskResult, advice: OtherAdvice, { width }: ReportOptions): readonly string[] {
  return sentencesFor(result, advice).flatMap((sentence) => wrap(escapeText(sentence), width));
}

function sentencesFor(result: TaskResult, advice: OtherAdvice): readonly string[] {
  const name = shortId(result.task);
  const statement = `${taskFolder(result.task)}/README.md`;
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
      const mistakes = [...formatTypeErrors(result), ...earlyCheckView(result).warning];
      return mistakes.length > 0
        ? mistakes
        : [
            `${name} is not written yet, or only in part, so there is no mistake to hint at. What to write: ${statement}`,
          ];
    }
    case 'unfinished':
      return [`The last grading of ${name} ended before anything had failed. Grade it again: npx grade ${name}`];
  }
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
