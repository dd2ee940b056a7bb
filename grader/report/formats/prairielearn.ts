import { truncateText } from './truncate.ts';
import type { ReportCard } from './report-card.ts';

/** PrairieLearn rejects results larger than 1 MB. */
const BYTES_MAX = 1_000_000;
/** Text length limits, tried in order until the document fits. */
const LENGTHS = [Infinity, 20_000, 2_000, 200, 0];

/**
 * Builds PrairieLearn's `results.json`. An unloadable file or a grader error is marked ungradable, which doesn't use up
 * an attempt.
 */
export function prairielearn(card: ReportCard) {
  const documents = LENGTHS.map((maxLength) => () => resultOf(card, maxLength));
  const fits = documents.find((write) => Buffer.byteLength(JSON.stringify(write(), null, 2)) < BYTES_MAX);
  return (fits ?? (() => resultOf({ ...card, tests: [] }, 0)))();
}

function resultOf(
  { noGradeReason, summary, isLoaded, tasks, tests, points, maxPoints }: ReportCard,
  maxLength: number,
) {
  const message = truncateText(summary, maxLength);
  // PrairieLearn collapses a format error into one paragraph, so use only the first line. `message` preserves line
  // breaks.
  const [error = ''] = (noGradeReason ?? tasks.find(({ problem }) => problem)?.problem?.message ?? '').split('\n');
  if (noGradeReason !== null || !isLoaded)
    return { gradable: false, format_errors: [truncateText(error, maxLength)], message };
  return {
    gradable: true,
    score: maxPoints === 0 ? 0 : points / maxPoints,
    message,
    tests: tests.map((test) => ({
      name: test.label,
      description: test.source,
      points: test.points,
      max_points: test.maxPoints,
      message: truncateText(test.message, maxLength),
      output: truncateText(test.output, maxLength),
    })),
  };
}
