import { isEqual } from '../../harness/kernel/plain.ts';
import { TOPIC_NAMES } from '../../study/quiz/quiz-topics.ts';
import { createQuiz } from '../../study/quiz/quiz.ts';
import { range } from '../../study/quiz/sampling.ts';
import { bestGuessRate } from '../../study/quiz/testing/sample-questions.ts';
import { discover } from '../../workbook/discover.ts';
import { loadCodeChanges } from '../../workbook/load-code-changes.ts';

/* Measures how well guessing does in the quiz, and the time to generate a question. Run `npm run proof -- speed quiz`. */

const QUESTIONS = 2000;
/** The tests use the seeds from 0. */
const FIRST_SEED = 1_000_000;

const root = process.cwd();
const changes = await loadCodeChanges(
  root,
  (await discover(root)).tasks.map(({ id }) => id),
);
const percent = (share: number): string => `${(100 * share).toFixed(0)} %`;

const rows = TOPIC_NAMES.map((topic) => {
  const times: number[] = [];
  const questions = range(QUESTIONS).flatMap((i) => {
    const startedAt = performance.now();
    const generated = [...createQuiz({ topics: [topic], seed: FIRST_SEED + i, count: 1 }, changes).questions()];
    times.push(performance.now() - startedAt);
    return generated;
  });
  times.sort((a, b) => a - b);
  const traps = questions.filter(({ key, misconceptions }) =>
    misconceptions.some(({ answer }) => !isEqual(answer, key)),
  );
  return {
    topic,
    'best constant guess': percent(bestGuessRate(questions)),
    'a misconception fails': percent(traps.length / QUESTIONS),
    'distinct': new Set(questions.map(({ setting, figures }) => JSON.stringify([setting, figures]))).size,
    'median ms': times[QUESTIONS / 2]?.toFixed(1),
    'slowest ms': times.at(-1)?.toFixed(0),
  };
});
console.table(rows);
