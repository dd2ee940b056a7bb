import type { Advice } from '../../diagnosis/advice.ts';
import { HINT_LEVELS } from '../../progress/hint-level.ts';
import type { TaskResult } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import type { HintSequence } from '../views/hint-sequence.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

type OtherAdvice = Exclude<Advice, { kind: 'mistake' | 'cause' }>;

const LABEL_WIDTH = 14;
const stepNames = ['a question', 'the rule', 'the fix'] as const;

/**
 * Formats hint number `step`, counted from 1. Past the last level, repeats that hint with a summary of the fix. In
 * watch mode, suggests a key or a save instead of a command.
 */
export function hintLevelLines(
  result: TaskResult,
  { hints, more }: HintSequence,
  step: number,
  options: ReportOptions,
  isWatchMode: boolean,
): readonly string[] {
  const name = shortId(result.task);
  const fix = isWatchMode ? 'Fix it, then save.' : `Fix it, then grade again: npx grade ${name}`;
  if (step > HINT_LEVELS) {
    const head = formatHeading(result, 'the last hint again, and the fix in short', options);
    return [head, ...paragraphs([hints[2], ...more, fix], options)];
  }
  const head = formatHeading(result, `hint ${step} of ${HINT_LEVELS}, ${stepNames[step - 1] ?? ''}`, options);
  const next =
    step < HINT_LEVELS
      ? `The next hint: ${isWatchMode ? 'key h' : `npx grade hint ${name}`}`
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
  const facts = advice.kind === 'unknown' ? failureFacts(result, advice) : [];
  return [
    ...sentencesFor(result, advice).flatMap((sentence) => wrap(escapeText(sentence), width)),
    ...facts.flatMap(([label, text]) => {
      const lines = wrap(escapeText(text), width - LABEL_WIDTH);
      return lines.map((line, i) => `${(i === 0 ? `  ${label}:` : '').padEnd(LABEL_WIDTH)}${line}`);
    }),
  ];
}

function sentencesFor(result: TaskResult, advice: OtherAdvice): readonly string[] {
  const name = shortId(result.task);
  const statement = `tasks/${result.task}/README.md`;
  switch (advice.kind) {
    case 'passed':
      return [`${name} passed when it was graded last: there is nothing to hint at. npx grade shows what comes next.`];
    case 'not-loaded':
      return [
        `When ${name} was graded last, its file could not be loaded, so no test was run.`,
        advice.problem.message,
        `Fix that first, then: npx grade ${name}`,
      ];
    case 'not-written':
      return [
        `What was tested of ${name} is not written yet, so there is no mistake to hint at. What to write: ${statement}`,
      ];
    case 'unfinished':
      return [`The last grading of ${name} ended before anything had failed. Grade it again: npx grade ${name}`];
    case 'unknown':
      return [
        `None of the mistakes that this workbook knows fits what ${name} did. So this is not a guess, but what is known:`,
      ];
  }
}

/** Returns the facts of an undiagnosed failure: the rule, its source and how to reproduce it. */
function failureFacts(
  { task }: TaskResult,
  { test, failure }: Extract<Advice, { kind: 'unknown' }>,
): readonly (readonly [label: string, text: string])[] {
  const { rule, seed, during, got, expected } = failure;
  return [
    ['Failed', test.name],
    ['Saw', failure.summary],
    ...(during === undefined ? [] : [['During', during] as const]),
    ...(got === undefined ? [] : [['Got', got] as const]),
    ...(expected === undefined ? [] : [['Expected', expected] as const]),
    rule ? ['Rule', `${rule.name} (${rule.id}), ${rule.source}`] : ['Source', test.source],
    ['Statement', `tasks/${task}/README.md`],
    ['Again', seed === undefined ? `npx grade ${shortId(task)}` : `npx grade replay ${shortId(task)} --seed ${seed}`],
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
