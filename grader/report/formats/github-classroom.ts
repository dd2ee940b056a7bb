import type { CardTest, ReportCard } from './report-card.ts';

/** Builds the `result` step output for GitHub Classroom's reporter, which sums the per-test scores. */
export function githubClassroom({ noGradeReason, summary, isLoaded, tests, points, maxPoints }: ReportCard): string {
  const status = noGradeReason !== null || !isLoaded ? 'error' : points === maxPoints ? 'pass' : 'fail';
  const result = {
    version: 1,
    status,
    // The reporter announces a score unless the maximum is 0.
    max_score: noGradeReason === null ? maxPoints : 0,
    tests:
      noGradeReason === null
        ? tests.map(resultOf)
        : [{ name: 'The grading', status, score: 0, message: summary, test_code: '', filename: '', line_no: 0 }],
  };
  return Buffer.from(JSON.stringify(result)).toString('base64');
}

function resultOf({ label, outcome, points, message, file, line }: CardTest) {
  return {
    name: label,
    status: outcome === 'passed' ? 'pass' : 'fail',
    score: points,
    message,
    test_code: '',
    filename: file,
    line_no: line ?? 0,
  };
}
