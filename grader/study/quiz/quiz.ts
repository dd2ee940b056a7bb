import { randomFor } from '../../harness/kernel/random.ts';
import { decodeSeed, encodeSeed, isEncodedSeed } from '../../harness/suite/seed-version.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { CodeChange } from '../../workbook/code-change.ts';
import { drawTrap } from './draw-trap.ts';
import { planQuiz } from './plan-quiz.ts';
import { identityOf, type NumberedQuestion } from './question.ts';
import { TOPIC_NAMES, type TopicName } from './quiz-topics.ts';
// oxlint-disable-next-line no-restricted-imports -- Released seeds keep their questions.
import { RELEASED_TOPICS, releasedQuestions, releasedTopics } from '../../legacy/released-quiz.ts';
import { drawUntilFound } from './sampling.ts';
import { selectVariants, type Variant } from './variants.ts';

export const QUESTION_COUNT_MAX = 100;
export const QUIZ_SEED_VERSION = 2;
export const SEED_RANGES = 'a whole number from 0 to 4294967295, or from 10000000000 to 14294967295';
const DEFAULT_COUNT = 5;

export interface QuizRequest {
  /** The words from `selectTopics`. */
  readonly topics: readonly string[];
  /** Includes its version, as in `encodeSeed`. */
  readonly seed: number;
  /** By default five, or one per topic if that is more. */
  readonly count?: number | undefined;
}

export interface Quiz {
  readonly topics: readonly TopicName[];
  /** The words that select the same questions again. */
  readonly words: readonly string[];
  readonly seed: number;
  /** If `seed` selects the questions of an earlier version, a seed that selects the current ones. */
  readonly currentSeed?: number;
  /** Less than requested if the topics run out of questions. */
  readonly count: number;
  /** Generates the questions as they are needed. A longer quiz with the same seed begins with the same ones. */
  readonly questions: () => Generator<NumberedQuestion, undefined>;
}

export function isQuizSeed(value: unknown): value is number {
  return isEncodedSeed(value) && decodeSeed(value).version <= QUIZ_SEED_VERSION;
}

/** Creates a quiz that takes its topics in turn, and repeats no question. Throws a UsageError if it would be empty. */
export function createQuiz(request: QuizRequest, changes: readonly CodeChange[]): Quiz {
  const quiz = releasedQuiz(request, changes) ?? currentQuiz(request, changes);
  if (quiz.count === 0)
    throw new UsageError('This edition of the workbook has no questions about changes. Choose another topic.');
  return quiz;
}

function releasedQuiz(
  { topics: words, seed, count: requested }: QuizRequest,
  changes: readonly CodeChange[],
): Quiz | undefined {
  const topics = decodeSeed(seed).version > 1 ? undefined : releasedTopics(words);
  if (!topics) return undefined;
  const available = topics.every((topic) => topic === 'changes') ? changes.length : Infinity;
  const count = Math.min(available, requested ?? Math.max(DEFAULT_COUNT, topics.length));
  return {
    topics,
    words: topics.length === RELEASED_TOPICS.length ? ['all'] : topics,
    seed,
    currentSeed: encodeSeed(seed, QUIZ_SEED_VERSION),
    count,
    questions: () => releasedQuestions(topics, seed, count, changes),
  };
}

function currentQuiz({ topics: words, seed, count }: QuizRequest, changes: readonly CodeChange[]): Quiz {
  const variants = selectVariants(words, changes);
  const topics = TOPIC_NAMES.filter((name) => variants.some(({ topic }) => topic === name));
  const plan = planQuiz(variants, seed, count ?? Math.max(DEFAULT_COUNT, topics.length));
  return { topics, words, seed, count: plan.length, questions: () => drawQuestions(plan, seed) };
}

function* drawQuestions(plan: readonly Variant[], seed: number): Generator<NumberedQuestion, undefined> {
  const asked = new Set<string>();
  const firstWithAssumptions = new Map<string | undefined, number>();
  for (const [i, variant] of plan.entries()) {
    const number = i + 1;
    const random = randomFor(seed, `question ${number}`);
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
