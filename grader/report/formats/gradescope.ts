import type { CardTest, ReportCard } from './report-card.ts';

/**
 * `results.json` of an autograder; null where there is no grade, for only a missing file says so: any other has a score. All text is
 * plain text: nothing that a learner wrote is read as HTML or Markdown.
 */
export function gradescope({ withheld, summary, tests, points }: ReportCard, seconds: number | undefined) {
  if (withheld !== null) return null;
  return {
    score: points,
    ...(seconds !== undefined && { execution_time: seconds }),
    output: summary,
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
    stdout_visibility: 'hidden',
    tests: tests.map(resultOf),
  };
}

function resultOf({ label, source, outcome, points, maxPoints, message, output }: CardTest) {
  const printed = output === '' ? '' : `\n\nIt printed:\n${output}`;
  return {
    name: `${label} (${source})`,
    score: points,
    max_score: maxPoints,
    status: outcome === 'passed' ? 'passed' : 'failed',
    ...(message !== '' && { output: message + printed }),
  };
}
