import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import {
  assumptionBlocks,
  describeScore,
  sameAssumptions,
  situationBlocks,
  spoilerWarning,
  type SettingBlock,
} from '../../../../learning/report/views/quiz-texts.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { PRODUCTION_LESSON } from '../../../../learning/study/lesson.ts';
import { checkAnswer } from '../../../../learning/study/quiz/answer.ts';
import type { Answer, NumberedQuestion } from '../../../../learning/study/quiz/question.ts';
import { TOPICS } from '../../../../learning/study/quiz/quiz-topics.ts';
import type { Quiz } from '../../../../learning/study/quiz/quiz.ts';
import type { CodeChange } from '../../../../grading/workbook/code-change.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { DiffListing } from '../../play/diff-listing.tsx';
import { assetUrl, taskPageUrl } from '../assets.ts';
import { findTask, pageUrl, recordUrl, solvedTaskIds, type AppPage } from '../study/app-page.ts';
import { loadWeakestTopics } from '../study/load-questions.ts';
import { ignoreRepeatedInput } from '../study/repeat-guard.ts';
import { AnswerForm } from './answer-form.tsx';
import { FeedbackPanel } from './feedback-panel.tsx';
import { renderFigure } from './quiz-figure.tsx';
import { withFormulas } from './with-formulas.tsx';

interface QuizViewProps {
  readonly page: AppPage;
  readonly quiz: Quiz;
  readonly changes: readonly CodeChange[];
  readonly onNewQuiz: () => void;
}

/** Kept in the history entry, so that the quiz goes on after a visit to a lesson or a reload. */
interface Position {
  /** Identifies the deployment, because another one may ask other questions. */
  readonly assets: string;
  /** From 1. Beyond the last question is the summary. */
  readonly number: number;
  readonly answer?: Answer | null;
  readonly results: readonly boolean[];
}

function restorePosition(): Position {
  const [saved, assets] = [history.state as Position | null, assetUrl('.').href];
  return saved?.assets === assets ? saved : { assets, number: 1, results: [] };
}

function usePosition(): readonly [Position, (position: Position) => void] {
  const [position, setPosition] = useState(restorePosition);
  useLayoutEffect(() => {
    const save = (): void => history.replaceState(position, '');
    save();
    // A link within the page moves to another history entry.
    addEventListener('hashchange', save);
    return () => removeEventListener('hashchange', save);
  }, [position]);
  const moveTo = (next: Position): void => {
    ignoreRepeatedInput();
    setPosition(next);
  };
  return [position, moveTo];
}

export function QuizView({ page, quiz, changes, onNewQuiz }: QuizViewProps): JSX.Element {
  const [position, setPosition] = usePosition();
  const { assets, number, answer, results } = position;
  const question = useQuestion(quiz, number);
  const card = useRef<HTMLElement>(null);
  const opening = useRef(position);
  useLayoutEffect(() => {
    if (position === opening.current) return;
    const heading = card.current?.querySelector<HTMLElement>(answer === undefined ? 'h2' : 'h3');
    heading?.focus({ preventScroll: true });
    (answer === undefined ? heading : heading?.closest('.quiz-result'))?.scrollIntoView({ block: 'nearest' });
  }, [position]);
  if (!question)
    return (
      <section class="quiz" ref={card}>
        <Summary page={page} results={results} onNewQuiz={onNewQuiz} />
      </section>
    );

  const { topic, assumptionsFrom, figures, study } = question;
  const change = changes.find(({ name }) => name === question.change);
  const isSolved = solvedTaskIds(page).has(study.lesson);
  const feedback = answer === undefined ? undefined : checkAnswer(question, answer);
  const onAnswer = (given: Answer | null): void => {
    const { isCorrect, outcome } = checkAnswer(question, given);
    if (given) page.workspace.saveQuizOutcome(outcome);
    setPosition({ assets, number, answer: given, results: given ? [...results, isCorrect] : results });
  };
  return (
    <section class="quiz" ref={card} key={number}>
      <h2 tabIndex={-1}>
        {TOPICS[topic].title}{' '}
        <span class="eyebrow">
          {number} of {quiz.count}
        </span>
      </h2>
      {situationBlocks(question).map(renderBlock)}
      {assumptionsFrom === undefined ? (
        assumptionBlocks(question).map(renderBlock)
      ) : (
        <details>
          <summary>{sameAssumptions(assumptionsFrom)}</summary>
          {assumptionBlocks(question).map(renderBlock)}
        </details>
      )}
      {figures.length > 0 && (
        <div class="quiz-figures" translate={false}>
          {figures.map(renderFigure)}
        </div>
      )}
      {change?.diff && (isSolved || page.book.allowsReveal) && (
        <details>
          <summary>Show the change in code. {!isSolved && spoilerWarning(shortId(change.task))}</summary>
          <DiffListing hunks={change.diff} label="The change" />
        </details>
      )}
      <AnswerForm question={question} answer={answer} onAnswer={onAnswer} />
      {feedback && (
        <div class="quiz-result">
          <FeedbackPanel feedback={feedback} change={question.change} />
          <p class="actions">
            <button
              type="button"
              class="action primary"
              onClick={() => setPosition({ assets, results, number: number + 1 })}
            >
              {number < quiz.count ? 'Next question' : 'Finish'}
            </button>
            {lessonLink(page, feedback.outcome.lesson)}
          </p>
        </div>
      )}
    </section>
  );
}

function renderBlock(block: SettingBlock): JSX.Element {
  if (block.kind !== 'list')
    return <p class={block.kind === 'emphasized' ? 'quiz-subject' : undefined}>{withFormulas(block.text)}</p>;
  return (
    <ul class="quiz-definitions">
      {block.items.map((item) => (
        <li>{withFormulas(item)}</li>
      ))}
    </ul>
  );
}

/** `number` may only grow. Returns undefined after the last question. */
function useQuestion(quiz: Quiz, number: number): NumberedQuestion | undefined {
  const questions = useMemo(quiz.questions, [quiz]);
  return useMemo(() => {
    for (;;) {
      const { value } = questions.next();
      if (!value || value.number === number) return value;
    }
  }, [questions, number]);
}

/** Returns nothing for a task that this edition leaves out. */
function lessonLink({ tasks }: AppPage, id: string): JSX.Element | undefined {
  if (id === PRODUCTION_LESSON.id) return <a href={pageUrl(id).href}>Lesson: {PRODUCTION_LESSON.title}</a>;
  const task = findTask(tasks, id);
  return task && <a href={taskPageUrl(id).href}>Lesson: {task.manifest.title}</a>;
}

function Summary({
  page,
  results,
  onNewQuiz,
}: Pick<QuizViewProps & Position, 'page' | 'results' | 'onNewQuiz'>): JSX.Element {
  const [weakest, setWeakest] = useState<string | null>(null);
  useEffect(() => void loadWeakestTopics(page.workspace).then(setWeakest), [page]);
  return (
    <>
      <h2 tabIndex={-1}>{describeScore(results)}</h2>
      <p role="status">{weakest}</p>
      <p class="actions">
        <button type="button" class="action primary" onClick={onNewQuiz}>
          New questions
        </button>
        <a href={pageUrl('interview').href}>Practise the cards</a>
        <a href={pageUrl('puzzles').href}>Play a puzzle</a>
        <a href={recordUrl().href}>{TEXT.seeRecord}</a>
      </p>
      <p class="aside">To give someone the same questions, send them this page's address.</p>
    </>
  );
}
