import { selectTopics } from '../../../../learning/study/quiz/quiz-topics.ts';
import { QUESTION_COUNT_MAX, type QuizRequest } from '../../../../learning/study/quiz/quiz.ts';
import { isSeed, SEED_MAX, shortSeed } from '../../../../base/seed.ts';
import { UsageError } from '../../../../base/usage-error.ts';

/** Reads the same choices as the command's arguments. Throws a UsageError if one is invalid. */
export function readQuizRequest(
  query: URLSearchParams,
): Omit<QuizRequest, 'seed'> & { readonly seed: number | undefined } {
  const readInteger = (name: string, isValid: (value: number) => boolean, expected: string): number | undefined => {
    const text = query.get(name);
    if (text === null) return undefined;
    if (/^\d+$/.test(text) && isValid(Number(text))) return Number(text);
    throw new UsageError(`The ${name} in this address must be ${expected}.`);
  };
  const seed = readInteger('seed', isSeed, `a whole number from 0 to ${SEED_MAX}`);
  return {
    topics: selectTopics(query.get('topic') ?? ''),
    seed: seed === undefined ? undefined : shortSeed(seed),
    count: readInteger(
      'count',
      (count) => count >= 1 && count <= QUESTION_COUNT_MAX,
      `a whole number from 1 to ${QUESTION_COUNT_MAX}`,
    ),
  };
}
