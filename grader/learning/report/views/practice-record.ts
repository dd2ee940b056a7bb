import { sum, percentOf } from '../../../base/arithmetic.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { shortId, taskWord } from '../../../grading/workbook/task-names.ts';
import { practiceOf, type QuizAnswer } from '../../progress/weak-spots.ts';
import type { StudyHistory } from '../../study/history.ts';
import { listLessons, PRODUCTION_LESSON } from '../../study/lesson.ts';
import { stateOf } from '../../study/next-question.ts';
import type { Question } from '../../study/questions.ts';
import { hasQuiz } from '../../study/quiz/quiz-topics.ts';
import { ratingsOf, type Rating } from '../../study/review.ts';
import { describeEvidence, describeWeakestTopics, rankWeaknesses } from '../../study/weakest-topics.ts';
import { groupByPeriod } from './periods.ts';

/** A learner's quiz answers and card ratings, for the terminal, the reports and the site. */
export interface PracticeRecord {
  /** Such as `Quiz: 7 of 10 right. Cards: 12 of 130 seen, 3 due.` */
  readonly summary: string;
  /** A sentence, or null if no topic is weak. */
  readonly weakestTopics: string | null;
  /** The lessons that have been practised or are weak, the weakest first. */
  readonly topics: readonly TopicRow[];
  /** The latest first. */
  readonly periods: readonly PeriodRow[];
  /** Says what `periods` leaves out, or is empty. */
  readonly periodsNote: string;
  readonly headings: typeof HEADINGS;
}

export interface TopicRow {
  readonly title: string;
  /** Why the topic is weak, or empty. */
  readonly weakness: string;
  readonly quiz: Share;
  /** Such as `2 of 5`. */
  readonly seen: string;
  readonly due: number;
  /** The ways to practise the topic, the more urgent one first. */
  readonly exercises: readonly Exercise[];
}

export interface Exercise {
  readonly label: string;
  readonly command: string;
  /** Relative to the site's root. */
  readonly page: string;
}

export interface PeriodRow {
  readonly title: string;
  readonly quiz: Share;
  /** The ratings other than "again", out of those whose grade is stored. */
  readonly recalled: Share;
  readonly rated: number;
}

export interface Share {
  /** Such as `7 of 10`, or a dash for none of none. */
  readonly text: string;
  readonly total: number;
  readonly percent: number;
}

const NOTHING = '–';

const HEADINGS = {
  topic: 'Topic, weakest first',
  quiz: 'Quiz right',
  seen: 'Cards seen',
  due: 'Due',
  period: 'When',
  rated: 'Cards rated',
  recalled: 'Recalled',
} as const;

/** Returns null if there is nothing to show. Pass all of the workbook's questions. */
export function practiceRecord(
  questions: readonly Question[],
  history: StudyHistory,
  now: Date,
): PracticeRecord | null {
  const topics = topicRows(questions, history, now);
  if (topics.length === 0) return null;
  const answers = Object.values(history.practice).flatMap((lesson) => lesson.answers);
  const reviews = questions.flatMap((question) => history.reviewOf(question) ?? []);
  const ratings = reviews.flatMap(ratingsOf);
  const undated = sum(reviews.map(({ times }) => times)) - ratings.length;
  const quiz = answers.length > 0 ? `${quizShare(answers).text} right` : 'no answers yet';
  const due = sum(topics.map((topic) => topic.due));
  return {
    summary: `Quiz: ${quiz}. Cards: ${reviews.length} of ${questions.length} seen, ${due} due.`,
    weakestTopics: describeWeakestTopics(questions, history),
    topics,
    periods: periodRows(answers, ratings, now),
    periodsNote: undated > 0 ? `Not listed, for lack of a date: ${plural(undated, 'earlier rating')}.` : '',
    headings: HEADINGS,
  };
}

function topicRows(questions: readonly Question[], history: StudyHistory, now: Date): readonly TopicRow[] {
  const weaknesses = rankWeaknesses(questions, history);
  const titles = new Map(listLessons(questions).map(({ id, title }) => [id, title]));
  // The quiz also asks about lessons that this edition leaves out.
  const rows = [...new Set([...titles.keys(), ...Object.keys(history.practice)])].flatMap((id) => {
    const cards = questions.filter(({ lesson }) => lesson.id === id);
    const quiz = quizShare(practiceOf(history.practice, id).answers);
    const seen = cards.filter((card) => history.reviewOf(card)).length;
    const due = cards.filter((card) => stateOf(card, history, now) === 'due').length;
    const weakness = weaknesses.find(({ lesson }) => lesson.id === id);
    if (quiz.total + seen + due === 0 && !weakness) return [];
    const exercises = [...(cards.length > 0 ? [cardsExercise(id)] : []), ...quizExercise(id)];
    const row: TopicRow = {
      title: escapeText(titles.get(id) ?? shortId(id)),
      weakness: weakness ? describeEvidence(weakness) : '',
      quiz,
      seen: shareOf(seen, cards.length).text,
      due,
      exercises: due === 0 && quiz.total > 0 ? exercises.toReversed() : exercises,
    };
    return { row, rank: weakness ? weaknesses.indexOf(weakness) : weaknesses.length };
  });
  const missed = ({ quiz }: TopicRow): number => (quiz.total === 0 ? 0 : 100 - quiz.percent);
  return rows
    .sort((a, b) => a.rank - b.rank || missed(b.row) - missed(a.row) || b.row.due - a.row.due)
    .map(({ row }) => row);
}

function cardsExercise(lesson: string): Exercise {
  return {
    label: 'Cards',
    command: `npx grade interview ${escapeText(shortId(lesson))}`,
    page: `interview/?task=${encodeURIComponent(lesson)}`,
  };
}

function quizExercise(lesson: string): readonly Exercise[] {
  if (!hasQuiz(lesson) && lesson !== PRODUCTION_LESSON.id) return [];
  return [{ label: 'Quiz', command: `npx grade quiz ${shortId(lesson)}`, page: `quiz/?topic=${taskWord(lesson)}` }];
}

function periodRows(answers: readonly QuizAnswer[], ratings: readonly Rating[], now: Date): readonly PeriodRow[] {
  return groupByPeriod([...answers, ...ratings], now).map(({ title, members }) => {
    const rated = members.filter((one): one is Rating => !('isCorrect' in one));
    const grades = rated.flatMap(({ grade }) => grade ?? []);
    return {
      title,
      quiz: quizShare(members.filter((one) => 'isCorrect' in one)),
      recalled: shareOf(grades.filter((grade) => grade !== 'again').length, grades.length),
      rated: rated.length,
    };
  });
}

function quizShare(answers: readonly QuizAnswer[]): Share {
  return shareOf(answers.filter(({ isCorrect }) => isCorrect).length, answers.length);
}

function shareOf(part: number, total: number): Share {
  return { text: total === 0 ? NOTHING : `${part} of ${total}`, total, percent: percentOf(part, total) };
}
