import { UsageError } from '../../../base/usage-error.ts';
import type { CodeChange } from '../../../grading/workbook/code-change.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import { shuffled, randomFor, type Random } from '../../../harness/kernel/random.ts';
import { identityOf, type NumberedQuestion, type Answer, type QuizQuestion } from './question.ts';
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

/**
 * Returns the variant of each question. The topics take turns, and so do each topic's variants. The plan is shorter
 * than `count` if all variants reach their limits.
 */
export function planQuiz(variants: readonly Variant[], seed: number, count: number): readonly Variant[] {
  const random = quizRandom(seed, 'quiz');
  const topics = [...new Set(variants.map(({ topic }) => topic))];
  const queues = shuffled(topics, random).map((name) =>
    shuffled(
      variants.filter(({ topic }) => topic === name),
      random,
    ),
  );
  const plan: Variant[] = [];
  while (plan.length < count && queues.some(({ length }) => length > 0)) {
    for (const queue of queues) {
      const variant = queue.shift();
      if (!variant) continue;
      plan.push(variant);
      if (variant.limit === undefined || plan.filter((one) => one === variant).length < variant.limit)
        queue.push(variant);
    }
  }
  return plan.slice(0, count);
}

/** If a wrong rule always failed, avoiding the obvious answer would be a winning strategy. */
const TARGET_SHARE = 0.7;
const ATTEMPTS = 60;

/** Targets a random selection of the wrong rules, and returns the drawn question on which most of those fail. */
function drawTrap(random: Random, draw: () => QuizQuestion): QuizQuestion {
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

/** With this offset, seed 7 draws the questions of the long seed 10000000007, which saved links and printed keys have. */
const SEED_OFFSET = 10_000_000_000;

function quizRandom(seed: number, purpose: string): Random {
  return randomFor(SEED_OFFSET + seed, purpose);
}
