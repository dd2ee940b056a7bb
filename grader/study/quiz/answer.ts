import { isEqual } from '../../harness/kernel/plain.ts';
import { formatList } from '../../support/format-list.ts';
import type { Answer, AnswerForm, QuizQuestion, Witness } from './question.ts';

export interface Feedback {
  readonly isCorrect: boolean;
  /** Such as `Not quite. The answer is S1 and S3.` */
  readonly verdict: string;
  readonly witnesses: readonly Witness[];
  /** Set if exactly one known misconception leads to the learner's answer. */
  readonly misconception: string | undefined;
}

/** Checks an answer, or explains a skipped question if `answer` is null. */
export function checkAnswer(question: QuizQuestion, answer: Answer | null): Feedback {
  const { key, form, witnesses, misconceptions } = question;
  const isCorrect = isEqual(answer, key);
  const opening = isCorrect ? 'Correct.' : answer ? 'Not quite.' : 'Skipped.';
  const verdict = `${opening} The answer is: ${formatAnswer(form, key)}.`;
  if (isCorrect || !answer) return { isCorrect, verdict, witnesses, misconception: undefined };
  const matching = misconceptions.filter((one) => isEqual(one.answer, answer));
  return {
    isCorrect,
    verdict,
    witnesses: witnesses.filter(
      ({ option }) => option === undefined || key.includes(option) !== answer.includes(option),
    ),
    misconception: matching.length === 1 ? matching[0]?.text : undefined,
  };
}

export function formatAnswer(form: AnswerForm, answer: Answer): string {
  const unit = form.kind === 'number' && form.unit !== undefined ? ` ${form.unit}` : '';
  return answer.length === 0 ? 'none' : formatList(answer) + unit;
}

/** Says which answers the form accepts. */
export function describeForm(form: AnswerForm): string {
  switch (form.kind) {
    case 'number':
      return `Answer with a whole number${form.max === undefined ? '' : ` from 0 to ${form.max}`}.`;
    case 'one':
      return `Answer with one of: ${form.options.join(', ')}.`;
    case 'several':
      return `List all that apply, or answer "none": ${form.options.join(', ')}.`;
  }
}

/** Returns null unless all of the text can be read as an answer. */
export function parseAnswer(form: AnswerForm, text: string): Answer | null {
  const typed = text
    .normalize('NFKC')
    .trim()
    .toLowerCase()
    .replaceAll(/["']|\.$/g, '');
  if (form.kind === 'number') {
    const [, digits, unit] = /^(\d{1,9})\s*([a-z]+)?$/.exec(typed) ?? [];
    const isValid = Number(digits) <= (form.max ?? Infinity) && (unit === undefined || unit === form.unit);
    return isValid ? [String(Number(digits))] : null;
  }
  const { kind, options } = form;
  if (kind === 'several' && typed === 'none') return [];
  if (kind === 'several' && typed === 'all') return options;
  const words = typed.split(/[\s,;]+/).filter((word) => word !== '' && word !== 'and');
  // A server may be named by its number alone.
  const chosen = words.map((word) => options.find((option) => option.toLowerCase() === word || option === `S${word}`));
  if (chosen.length === 0 || chosen.includes(undefined) || (kind === 'one' && chosen.length > 1)) return null;
  return options.filter((option) => chosen.includes(option));
}
