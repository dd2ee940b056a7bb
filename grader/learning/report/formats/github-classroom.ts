import { escapeWorkflowCommands } from './github.ts';
import { totalOf, type CardTest, type ReportCard } from './report-card.ts';
import { shrinkToFit, truncateText } from './truncate.ts';

/*
 * The reporter of GitHub Classroom announces the sum of the entries' scores. But it logs the maximum times the share of
 * the entries that passed. The two agree only if all entries are worth the same, so each stands for one point.
 */

/** The result reaches the reporter in an environment variable, which Linux limits to 128 KiB with its name. */
const LENGTH_MAX = 130_000;
const SHARES_MAX = 200;

interface Entry {
  readonly name: string;
  readonly isEarned: boolean;
  readonly score: number;
  /** Set for a test's first point. */
  readonly test?: CardTest;
}

/** Builds the `result` step output for the reporter. */
export function githubClassroom(card: ReportCard): string {
  const { noGradeReason, summary, isLoaded, points, maxPoints } = card;
  const status = noGradeReason !== null || !isLoaded ? 'error' : points === maxPoints ? 'pass' : 'fail';
  const entries = noGradeReason !== null ? [] : addsUp(card) ? card.tests.flatMap(pointsOf) : sharesOf(card);
  const resultWith = (maxLength: number) => ({
    version: 1,
    status,
    // The reporter announces a score unless the maximum is 0.
    max_score: noGradeReason === null ? maxPoints : 0,
    tests:
      noGradeReason === null
        ? resultsOf(entries, card.tests, maxLength)
        : [{ ...resultOf('The grading', 'error', 0), message: forLog(summary, maxLength) }],
  });
  return shrinkToFit(
    (maxLength) => Buffer.from(JSON.stringify(resultWith(maxLength))).toString('base64'),
    (encoded) => encoded.length <= LENGTH_MAX,
  );
}

/** Whether the total is that of the tests, which it isn't after a penalty. */
function addsUp({ tests, points, maxPoints }: ReportCard): boolean {
  const total = totalOf(tests);
  return (
    maxPoints > 0 &&
    total.points === points &&
    total.maxPoints === maxPoints &&
    tests.every((test) => Number.isInteger(test.maxPoints) && [0, test.maxPoints].includes(test.points))
  );
}

function pointsOf(test: CardTest): readonly Entry[] {
  const isEarned = test.points > 0;
  return Array.from({ length: test.maxPoints }, (_, i) => ({
    name: i === 0 ? test.label : `  point ${i + 1} of ${test.maxPoints}`,
    isEarned,
    score: Number(isEarned),
    ...(i === 0 && { test }),
  }));
}

/** Splits the maximum into the fewest equal shares that come closest to the total. */
function sharesOf({ points, maxPoints }: ReportCard): readonly Entry[] {
  const ratio = maxPoints > 0 ? points / maxPoints : 0;
  const errorOf = (count: number): number => Math.abs(Math.round(ratio * count) / count - ratio);
  const counts = Array.from({ length: SHARES_MAX }, (_, i) => i + 1);
  const length = counts.reduce((best, count) => (errorOf(count) < errorOf(best) ? count : best));
  return Array.from({ length }, (_, i) => ({
    name: `Share ${i + 1} of ${length} of the mark`,
    isEarned: i < Math.round(ratio * length),
    score: i === 0 ? points : 0,
  }));
}

/**
 * The reporter prints a `message` only for the status `error`, and then in place of the name. It always prints
 * `test_code`, so the last entry has the failures without an entry of their own there.
 */
function resultsOf(entries: readonly Entry[], tests: readonly CardTest[], maxLength: number) {
  const describe = ({ label, message }: CardTest): string =>
    `${forLog(label, Infinity)}\n${forLog(message, maxLength)}`;
  const listed = new Set(entries.map(({ test }) => test));
  const unlisted = tests.filter((test) => test.outcome !== 'passed' && !listed.has(test));
  return entries.map(({ name, isEarned, score, test }, i) => ({
    ...resultOf(name, isEarned ? 'pass' : 'fail', score),
    ...(test &&
      !isEarned && { status: 'error', message: describe(test), filename: test.file, line_no: test.line ?? 0 }),
    ...(i === entries.length - 1 && { test_code: unlisted.map(describe).join('\n\n') }),
  }));
}

function resultOf(name: string, status: 'pass' | 'fail' | 'error', score: number) {
  return { name: forLog(name, Infinity), status, score, message: '', test_code: '', filename: '', line_no: 0 };
}

/** The reporter prints to the job's log, where a learner's text must not become a workflow command. */
function forLog(text: string, maxLength: number): string {
  return escapeWorkflowCommands(truncateText(text, maxLength));
}
