import { UsageError } from '../../../base/usage-error.ts';
import type { CodeChange } from '../../../grading/workbook/code-change.ts';
import { drawTrap } from './draw-trap.ts';
import { planQuiz } from './plan-quiz.ts';
import { identityOf, type NumberedQuestion } from './question.ts';
import { quizRandom } from './quiz-random.ts';
import { TOPIC_NAMES, type TopicName } from './quiz-topics.ts';
import { drawUntilFound } from './sampling.ts';
import { selectVariants, type Variant } from './variants.ts';

export const QUESTION_COUNT_MAX = 100;
const DEFAULT_COUNT = 5;

export interface QuizRequest {
  /** The words from `selectTopics`. */
  readonly topics: readonly string[];
  readonly seed: number;
  /** By default five, or one per topic if that is more. */
  readonly count?: number | undefined;
}

export interface Quiz {
  readonly topics: readonly TopicName[];
  /** The words that select the same questions again. */
  readonly words: readonly string[];
  readonly seed: number;
  /** Less than requested if the topics run out of questions. */
  readonly count: number;
  /** Generates the questions as they are needed. A longer quiz with the same seed begins with the same ones. */
  readonly questions: () => Generator<NumberedQuestion, undefined>;
}

/** Creates a quiz that takes its topics in turn, and repeats no question. Throws a UsageError if it would be empty. */
export function createQuiz({ topics: words, seed, count }: QuizRequest, changes: readonly CodeChange[]): Quiz {
  const variants = selectVariants(words, changes);
  const topics = TOPIC_NAMES.filter((name) => variants.some(({ topic }) => topic === name));
  const plan = planQuiz(variants, seed, count ?? Math.max(DEFAULT_COUNT, topics.length));
  if (plan.length === 0)
    throw new UsageError('This edition of the workbook has no questions about changes. Choose another topic.');
  return { topics, words, seed, count: plan.length, questions: () => drawQuestions(plan, seed) };
}

function* drawQuestions(plan: readonly Variant[], seed: number): Generator<NumberedQuestion, undefined> {
  const asked = new Set<string>();
  const firstWithAssumptions = new Map<string | undefined, number>();
  for (const [i, variant] of plan.entries()) {
    const number = i + 1;
    const random = quizRandom(seed, `question ${number}`);
    const turn = plan.slice(0, i).filter((one) => one === variant).length;
    const question = drawTrap(random, () =>
      drawUntilFound(() => {
        const drawn = variant.draw(random, turn);
        return asked.has(identityOf(drawn)) ? undefined : drawn;
      }),
    );
    asked.add(identityOf(question));
    const assumptionsFrom = firstWithAssumptions.get(question.assumptions);
    if (question.assumptions !== undefined) firstWithAssumptions.set(question.assumptions, assumptionsFrom ?? number);
    yield { number, topic: variant.topic, assumptionsFrom, ...question };
  }
}
