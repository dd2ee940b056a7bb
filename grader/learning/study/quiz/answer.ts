import { isEqual } from '../../../harness/kernel/plain.ts';
import type { QuizOutcome } from '../../progress/weak-spots.ts';
import { formatList } from '../../../base/text/format-list.ts';
import type { Answer, AnswerForm, QuizQuestion, Study, Witness } from './question.ts';

export interface Feedback {
  readonly isCorrect: boolean;
  /** Such as `Not quite. The answer is S1 and S3.` */
  readonly verdict: string;
  readonly witnesses: readonly Witness[];
  /** Set if exactly one known misconception leads to the learner's answer. */
  readonly misconception: string | undefined;
  /** What to record. After a wrong answer, it has the lesson on which the mistake rests. */
  readonly outcome: QuizOutcome;
}

/** Checks an answer, or explains a skipped question if `answer` is null. */
export function checkAnswer(question: QuizQuestion, answer: Answer | null): Feedback {
  const { key, form, witnesses, misconceptions, study, change } = question;
  const isCorrect = isEqual(answer, key);
  const opening = isCorrect ? 'Correct.' : answer ? 'Not quite.' : 'Skipped.';
  const verdict = `${opening} The answer is: ${formatAnswer(form, key)}.`;
  const outcomeFor = (subject: Study): QuizOutcome => ({
    ...subject,
    isCorrect,
    ...(change !== undefined && { change }),
  });
  if (isCorrect || !answer)
    return { isCorrect, verdict, witnesses, misconception: undefined, outcome: outcomeFor(study) };
  const matching = misconceptions.filter((one) => isEqual(one.answer, answer));
  const misconception = matching.length === 1 ? matching[0] : undefined;
  const missed = witnesses.filter(
    ({ option }) => option === undefined || key.includes(option) !== answer.includes(option),
  );
  // A witness that refutes a chosen option names the rule that the learner overlooked.
  const decisive = missed.find(({ option }) => option !== undefined && answer.includes(option)) ?? missed[0];
  return {
    isCorrect,
    verdict,
    witnesses: missed,
    misconception: misconception?.text,
    outcome: outcomeFor(misconception?.study ?? decisive?.study ?? study),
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
