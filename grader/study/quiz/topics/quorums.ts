import type { Random } from '../../../harness/kernel/random.ts';
import { preferTraps } from '../prefer-traps.ts';
import type { QuizQuestion } from '../question.ts';
import { latencyQuestion, siteLossQuestion } from './placement.ts';
import { byzantineFaultsQuestion, byzantineQuorumQuestion, crashQuestion } from './quorum-sizes.ts';

const VARIANTS = [crashQuestion, siteLossQuestion, latencyQuestion, byzantineFaultsQuestion, byzantineQuorumQuestion];

/** Returns a generator that takes the variants in turn, starting with any. */
export function quorumQuestions(random: Random): () => QuizQuestion {
  let turn = random.next();
  return () => {
    const variant = VARIANTS[turn++ % VARIANTS.length] ?? crashQuestion;
    return preferTraps(random, () => variant(random));
  };
}
