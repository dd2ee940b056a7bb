import type { CardTest, ReportCard } from './report-card.ts';

/**
 * Builds Gradescope's `results.json`. Returns null if the grade is withheld after a grader error or interruption,
 * because Gradescope treats any file as a score. All output is plain text, so learner text is never rendered as HTML or
 * Markdown.
 */
export function gradescope({ noGradeReason, summary, tests, points }: ReportCard, seconds: number | undefined) {
  if (noGradeReason !== null) return null;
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
  const printed = output === '' ? '' : `\n\nConsole output:\n${output}`;
  return {
    name: `${label} (${source})`,
    score: points,
    max_score: maxPoints,
    status: outcome === 'passed' ? 'passed' : 'failed',
    ...(message !== '' && { output: message + printed }),
  };
}
