import { TOPIC_NAMES } from '../../study/quiz/quiz-topics.ts';
import type { Quiz } from '../../study/quiz/quiz.ts';

/** Returns the command that repeats the quiz. */
export function quizCommand({ topics, seed, count }: Quiz): string {
  const words = topics.length === TOPIC_NAMES.length ? [] : topics;
  return ['npx grade quiz', ...words, `--seed ${seed} --count ${count}`].join(' ');
}

/** `results` has an entry for each answered question. */
export function describeScore(results: readonly boolean[]): string {
  return results.length === 0
    ? 'No questions answered.'
    : `Correct answers: ${results.filter(Boolean).length} of ${results.length}.`;
}

export function spoilerWarning(task: string): string {
  return `The code is part of the reference solution of ${task}, which you have not solved yet. You don't need it to answer.`;
}
