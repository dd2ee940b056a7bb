import { isFullRun } from '../sample.ts';
import type { Figure, QuizQuestion } from '../../learning/study/quiz/question.ts';
import { TOPICS, type TopicName } from '../../learning/study/quiz/quiz-topics.ts';
import { createQuiz } from '../../learning/study/quiz/quiz.ts';
import { range } from '../../learning/study/quiz/sampling.ts';

/** Multiplies the samples. */
const SCALE = isFullRun ? 5 : 1;

const QUIZ_LENGTH = 5;
const samples = new Map<TopicName, QuizQuestion[]>();

/** Returns the questions of default quizzes with seeds from 0. Tests share them, because drawing takes the most time. */
export function sampleQuestions(topic: TopicName, count: number): readonly QuizQuestion[] {
  const questions = samples.get(topic) ?? [];
  samples.set(topic, questions);
  while (questions.length < count * SCALE) {
    const seed = questions.length / QUIZ_LENGTH;
    questions.push(...createQuiz({ topics: TOPICS[topic].words, seed, count: QUIZ_LENGTH }, []).questions());
  }
  return questions.slice(0, count * SCALE);
}

export function figureOf<Kind extends Figure['kind']>(
  { figures }: QuizQuestion,
  kind: Kind,
  index = 0,
): Extract<Figure, { kind: Kind }> {
  const figure = figures[index];
  if (figure?.kind !== kind) throw new Error(`Figure ${index} is not of the kind "${kind}".`);
  return figure as Extract<Figure, { kind: Kind }>;
}

export function subsetsOf<T>(items: readonly T[]): readonly (readonly T[])[] {
  return range(2 ** items.length).map((bits) => items.filter((_, i) => bits & (1 << i)));
}

/** Returns the share of the most frequent key. "All" counts as one answer, whatever the options are. */
export function bestGuessRate(questions: readonly QuizQuestion[]): number {
  const counts = new Map<string, number>();
  for (const { form, key } of questions) {
    const isAll = form.kind === 'several' && key.length === form.options.length;
    for (const answer of [key.join(), ...(isAll ? ['all'] : [])]) counts.set(answer, (counts.get(answer) ?? 0) + 1);
  }
  return Math.max(...counts.values()) / questions.length;
}
