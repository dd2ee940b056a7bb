import { isEqual } from '../../harness/kernel/plain.ts';
import type { Random } from '../../harness/kernel/random.ts';
import type { QuizQuestion } from './question.ts';

/** If every question were a trap, avoiding the obvious answer would be a winning strategy. */
const TRAP_SHARE = 0.7;
const TRAP_ATTEMPTS = 30;

/** Draws questions, and usually prefers one that a randomly chosen misconception gets wrong. */
export function preferTraps(random: Random, draw: () => QuizQuestion): QuizQuestion {
  let question = draw();
  if (question.misconceptions.length === 0 || !random.chance(TRAP_SHARE)) return question;
  const target = random.between(0, question.misconceptions.length - 1);
  for (let i = 0; i < TRAP_ATTEMPTS && isEqual(question.misconceptions[target]?.answer, question.key); i++)
    question = draw();
  return question;
}
