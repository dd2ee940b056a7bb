import { selectTopics } from '../../../study/quiz/quiz-topics.ts';
import { QUESTION_COUNT_MAX, type QuizRequest } from '../../../study/quiz/quiz.ts';
import { UsageError } from '../../../support/usage-error.ts';

/** Reads the same choices as the command's arguments. Throws a UsageError if one is invalid. */
export function readQuizRequest(query: URLSearchParams, defaultSeed: number): QuizRequest {
  const readInteger = (name: string, min: number, max: number): number | undefined => {
    const text = query.get(name);
    if (text === null) return undefined;
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new UsageError(`The ${name} in this address must be a whole number from ${min} to ${max}.`);
  };
  return {
    topics: selectTopics(query.get('topic') ?? ''),
    seed: readInteger('seed', 0, 2 ** 32 - 1) ?? defaultSeed,
    count: readInteger('count', 1, QUESTION_COUNT_MAX),
  };
}
