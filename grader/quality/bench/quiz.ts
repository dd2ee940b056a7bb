import { encodeSeed } from '../../harness/suite/seed-version.ts';
import { TOPIC_NAMES, TOPICS } from '../../study/quiz/quiz-topics.ts';
import { createQuiz, QUIZ_SEED_VERSION } from '../../study/quiz/quiz.ts';
import { range } from '../../study/quiz/sampling.ts';
import { bestGuessRate } from '../../study/quiz/testing/sample-questions.ts';
import { wrongRuleShares } from '../../study/quiz/testing/wrong-rules.ts';
import { discover } from '../../workbook/discover.ts';
import { loadCodeChanges } from '../../workbook/load-code-changes.ts';

/* Measures how well guessing does in the quiz, and the time to generate a question. Run `npm run proof -- speed quiz`. */

const QUESTIONS = 1000;
const QUIZ_LENGTH = 5;
/** The tests use the seeds from 0. */
const FIRST_SEED = encodeSeed(1_000_000, QUIZ_SEED_VERSION);

const root = process.cwd();
const changes = await loadCodeChanges(
  root,
  (await discover(root)).tasks.map(({ id }) => id),
);
const percent = (share: number): string => `${(100 * share).toFixed(0)} %`;

const rows = TOPIC_NAMES.map((topic) => {
  const times: number[] = [];
  const questions = range(QUESTIONS / QUIZ_LENGTH).flatMap((i) => {
    const quiz = createQuiz(
      { topics: TOPICS[topic].words, seed: FIRST_SEED + i, count: QUIZ_LENGTH },
      changes,
    ).questions();
    return range(QUIZ_LENGTH).flatMap(() => {
      const startedAt = performance.now();
      const { value } = quiz.next();
      times.push(performance.now() - startedAt);
      return value ?? [];
    });
  });
  times.sort((a, b) => a - b);
  const [best] = wrongRuleShares(topic, questions);
  return {
    topic,
    'best constant guess': percent(bestGuessRate(questions)),
    'best wrong rule': best && `${percent(best.share)}: ${best.rule.split('.')[0]}`,
    'distinct': new Set(questions.map(({ setting, figures }) => JSON.stringify([setting, figures]))).size,
    'median ms': times[QUESTIONS / 2]?.toFixed(1),
    'slowest ms': times.at(-1)?.toFixed(0),
  };
});
console.table(rows);
