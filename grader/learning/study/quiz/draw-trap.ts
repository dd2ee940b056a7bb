import { isEqual } from '../../../harness/kernel/plain.ts';
import type { Random } from '../../../harness/kernel/random.ts';
import type { Answer, QuizQuestion } from './question.ts';

/** If a wrong rule always failed, avoiding the obvious answer would be a winning strategy. */
const TARGET_SHARE = 0.7;
const ATTEMPTS = 60;

/** Targets a random selection of the wrong rules, and returns the drawn question on which most of those fail. */
export function drawTrap(random: Random, draw: () => QuizQuestion): QuizQuestion {
  let best = draw();
  const isTarget = temptingAnswers(best).map(() => random.chance(TARGET_SHARE));
  const countSurvivors = (question: QuizQuestion): number =>
    temptingAnswers(question).filter((answer, i) => isTarget[i] && isEqual(answer, question.key)).length;
  for (let i = 0; i < ATTEMPTS && countSurvivors(best) > 0; i++) {
    const question = draw();
    if (countSurvivors(question) < countSurvivors(best)) best = question;
  }
  return best;
}

function temptingAnswers({ misconceptions, guesses = [] }: QuizQuestion): readonly Answer[] {
  return [...misconceptions.map(({ answer }) => answer), ...guesses];
}
