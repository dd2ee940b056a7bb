import { randomFor, shuffled, type Random } from '../../harness/kernel/random.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { CodeChange } from '../../workbook/code-change.ts';
import type { QuizQuestion } from './question.ts';
import type { TopicName } from './quiz-topics.ts';
import { changeQuestion } from './topics/changes.ts';
import { commitmentQuestion } from './topics/commitment.ts';
import { electionQuestion } from './topics/elections.ts';
import { logsQuestion } from './topics/logs.ts';
import { paxosQuestion } from './topics/paxos.ts';
import { quorumQuestions } from './topics/quorums.ts';
import { readQuestion } from './topics/reads.ts';

export const QUESTION_COUNT_MAX = 100;
/** A new quiz gets a seed below this, which is short enough to type. */
export const FRESH_SEED_LIMIT = 1_000_000;
const DEFAULT_COUNT = 5;

export interface QuizRequest {
  readonly topics: readonly TopicName[];
  readonly seed: number;
  /** By default five, or one per topic if that is more. */
  readonly count?: number | undefined;
}

export interface NumberedQuestion extends QuizQuestion {
  /** From 1. */
  readonly number: number;
  readonly topic: TopicName;
}

export interface Quiz extends QuizRequest {
  /** Less than requested if the only topic runs out of questions. */
  readonly count: number;
  /** Generates the questions as they are needed. A longer quiz with the same seed begins with the same ones. */
  readonly questions: () => Generator<NumberedQuestion, undefined>;
}

/** Returns a topic's next question, or undefined if it has no more. */
type QuestionSource = () => QuizQuestion | undefined;

const SOURCES: Readonly<Record<TopicName, (random: Random, changes: readonly CodeChange[]) => QuestionSource>> = {
  elections: (random) => () => electionQuestion(random),
  commitment: (random) => () => commitmentQuestion(random),
  logs: (random) => () => logsQuestion(random),
  reads: (random) => () => readQuestion(random),
  paxos: (random) => () => paxosQuestion(random),
  changes: (random, changes) => {
    const remaining = shuffled(changes, random).map(changeQuestion);
    return () => remaining.pop();
  },
  quorums: quorumQuestions,
};

/** Creates a quiz that takes its topics in turn, and repeats no question. Throws a UsageError if it would be empty. */
export function createQuiz({ topics, seed, count: requested }: QuizRequest, changes: readonly CodeChange[]): Quiz {
  const available = topics.every((topic) => topic === 'changes') ? changes.length : Infinity;
  if (available === 0)
    throw new UsageError('This edition of the workbook has no questions about changes. Choose another topic.');
  const count = Math.min(available, requested ?? Math.max(DEFAULT_COUNT, topics.length));
  function* questions(): Generator<NumberedQuestion, undefined> {
    const sources = shuffled(topics, randomFor(seed, 'quiz')).map((topic) => ({
      topic,
      next: SOURCES[topic](randomFor(seed, `quiz ${topic}`), changes),
    }));
    const asked = new Set<string>();
    for (;;) {
      for (const { topic, next } of sources) {
        if (asked.size === count) return;
        const question = next();
        const identity = JSON.stringify([question?.setting, question?.figures, question?.change]);
        if (!question || asked.has(identity)) continue;
        asked.add(identity);
        yield { number: asked.size, topic, ...question };
      }
    }
  }
  return { topics, seed, count, questions };
}
