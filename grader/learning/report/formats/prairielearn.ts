import { shrinkToFit, truncateText } from './truncate.ts';
import type { ReportCard } from './report-card.ts';

/** PrairieLearn rejects results larger than 1 MB. */
const BYTES_MAX = 1_000_000;

/**
 * Builds PrairieLearn's `results.json`. An unloadable file or a grader error is marked ungradable, which doesn't use up
 * an attempt.
 */
export function prairielearn(card: ReportCard) {
  const fits = (document: object): boolean => Buffer.byteLength(JSON.stringify(document, null, 2)) < BYTES_MAX;
  const document = shrinkToFit((maxLength) => resultOf(card, maxLength), fits);
  return fits(document) ? document : resultOf({ ...card, tests: [] }, 0);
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
