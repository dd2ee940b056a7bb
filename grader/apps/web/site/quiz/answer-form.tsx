import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { describeForm, parseAnswer } from '../../../../learning/study/quiz/answer.ts';
import type { Answer, QuizQuestion } from '../../../../learning/study/quiz/question.ts';
import { withFormulas } from './with-formulas.tsx';

/** An option of its own, so that an untouched form is not taken for an answer. */
const NONE = 'none';

interface AnswerFormProps {
  readonly question: QuizQuestion;
  /** Null if the question was skipped, and undefined while it is open. */
  readonly answer: Answer | null | undefined;
  readonly onAnswer: (answer: Answer | null) => void;
}

export function AnswerForm({ question: { prompt, form }, answer, onAnswer }: AnswerFormProps): JSX.Element {
  const [words, setWords] = useState(answer?.length === 0 ? [NONE] : (answer ?? []));
  const [isUnreadable, setUnreadable] = useState(false);
  const isSeveral = form.kind === 'several';
  const toggle = (option: string): void =>
    setWords((chosen) => {
      if (chosen.includes(option)) return chosen.filter((word) => word !== option);
      return isSeveral && option !== NONE ? [...chosen.filter((word) => word !== NONE), option] : [option];
    });
  const submit = (event: Event): void => {
    event.preventDefault();
    const parsed = parseAnswer(form, words.join(' '));
    setUnreadable(parsed === null);
    if (parsed) onAnswer(parsed);
  };
  return (
    <form class="quiz-form" onSubmit={submit}>
      <fieldset disabled={answer !== undefined}>
        <legend>
          <strong>{withFormulas(prompt)}</strong> {isSeveral && <span class="aside">Choose all that apply.</span>}
        </legend>
        {form.kind === 'number' ? (
          <label class="quiz-number">
            Your answer
            <input
              type="text"
              inputMode="numeric"
              autoComplete="off"
              value={words[0] ?? ''}
              onInput={({ currentTarget }) => setWords([currentTarget.value])}
            />
            {form.unit}
          </label>
        ) : (
          [...form.options, ...(isSeveral ? [NONE] : [])].map((option) => (
            <label class="quiz-option">
              <input
                type={isSeveral ? 'checkbox' : 'radio'}
                name="answer"
                checked={words.includes(option)}
                onChange={() => toggle(option)}
              />
              {option}
            </label>
          ))
        )}
      </fieldset>
      {answer === undefined && (
        <p class="actions">
          <button type="submit" class="action primary">
            Check
          </button>
          <button type="button" class="action" onClick={() => onAnswer(null)}>
            Skip
          </button>
          <span role="alert">
            {isUnreadable && (form.kind === 'number' ? describeForm(form) : 'Choose an answer first.')}
          </span>
        </p>
      )}
    </form>
  );
}
