import { getOwn } from '../progress/task-records.ts';
import { openWrongAnswers, practiceOf } from '../progress/weak-spots.ts';
import { sum } from '../../base/arithmetic.ts';
import { escapeText } from '../../base/text/escape.ts';
import { formatList } from '../../base/text/grammar.ts';
import { explainsMistake } from './explains-mistake.ts';
import { isReviewedSince, type StudyHistory } from './history.ts';
import { listLessons, type Lesson } from './lesson.ts';
import type { Question } from './questions.ts';
import { ratingsOf } from './review.ts';

const TOPICS_NAMED = 3;

/** A drill repeats a forgotten question within minutes. Only a later answer shows that it was learned. */
const RELEARNING_MS = 60 * 60 * 1000;

/** The evidence against a lesson that no later right answer has cleared. */
export interface Weakness {
  readonly lesson: Lesson;
  readonly wrongAnswers: number;
  readonly mistakes: number;
  readonly forgotten: number;
}

/** Returns a sentence that names the weakest lessons, or null if none is weak. Pass all of the workbook's questions. */
export function describeWeakestTopics(questions: readonly Question[], history: StudyHistory): string | null {
  const weakest = rankWeaknesses(questions, history).slice(0, TOPICS_NAMED);
  const describeWeakness = (one: Weakness): string => `“${escapeText(one.lesson.title)}” (${describeEvidence(one)})`;
  if (weakest.length === 0) return null;
  return `Your weakest ${weakest.length === 1 ? 'topic is' : 'topics are'} ${formatList(weakest.map(describeWeakness))}.`;
}

/** Returns the weak lessons, the weakest first. Pass all of the workbook's questions. */
export function rankWeaknesses(questions: readonly Question[], history: StudyHistory): readonly Weakness[] {
  const weightOf = ({ wrongAnswers, mistakes, forgotten }: Weakness): number => wrongAnswers + mistakes + forgotten;
  return listLessons(questions)
    .map((lesson) => weaknessOf(lesson, questions, history))
    .filter((weakness) => weightOf(weakness) > 0)
    .sort((a, b) => weightOf(b) - weightOf(a));
}

/** Such as `wrong quiz answers, a forgotten answer`. */
export function describeEvidence({ wrongAnswers, mistakes, forgotten }: Weakness): string {
  const phrase = (count: number, one: string, many: string): string[] =>
    count === 0 ? [] : [count === 1 ? one : many];
  const evidence = [
    ...phrase(wrongAnswers, 'a wrong quiz answer', 'wrong quiz answers'),
    ...phrase(mistakes, 'a mistake in your code', 'mistakes in your code'),
    ...phrase(forgotten, 'a forgotten answer', 'forgotten answers'),
  ];
  return evidence.join(', ');
}

function weaknessOf(lesson: Lesson, questions: readonly Question[], history: StudyHistory): Weakness {
  const own = questions.filter((one) => one.lesson.id === lesson.id);
  const mistakes = Object.entries(practiceOf(history.practice, lesson.id).mistakes).filter(([mistake, at]) => {
    // A trap's planned mistake is not a weakness.
    if (lesson.plannedMistakes.includes(mistake)) return false;
    const related = questions.filter((one) => explainsMistake(one, mistake, lesson.id));
    // Any of the lesson's questions clears a mistake that has none of its own.
    return !(related.length > 0 ? related : own).some(
      (one) => isRecalledSince(one, at, history) || hasRightAnswerSince(one, at, history),
    );
  });
  return {
    lesson,
    wrongAnswers: sum(own.map((one) => countWrongAnswers(one, history))),
    mistakes: mistakes.length,
    forgotten: own.filter((one) => isForgotten(one, history)).length,
  };
}

/** Learners rate their own reviews, so those clear only one wrong quiz answer. */
function countWrongAnswers(question: Question, history: StudyHistory): number {
  const open = openWrongAnswers(practiceOf(history.practice, question.lesson.id)).filter(
    ({ card }) => card === question.slug,
  );
  return open.length - Number(open.some(({ at }) => isRecalledSince(question, at, history)));
}

function hasRightAnswerSince({ lesson, slug }: Question, time: string, { practice }: StudyHistory): boolean {
  return practiceOf(practice, lesson.id).answers.some(
    ({ card, isCorrect, at }) => card === slug && isCorrect && at > time,
  );
}

function isRecalledSince(question: Question, time: string, history: StudyHistory): boolean {
  return isReviewedSince(history.reviewOf(question), time) && !isForgotten(question, history);
}

function isForgotten(question: Question, { reviewOf, practice }: StudyHistory): boolean {
  const review = reviewOf(question);
  const at = [
    ratingsOf(review).findLast(({ grade }) => grade === 'again')?.at,
    getOwn(practiceOf(practice, question.lesson.id).forgotten, question.slug),
  ]
    .filter((time) => time !== undefined)
    .sort()
    .at(-1);
  return at === undefined ? review?.phase === 'relearning' : !isReviewedSince(review, at, RELEARNING_MS);
}
