import { plural } from '../../../base/text/grammar.ts';
import { withheldPointsText } from '../views/result-notices.ts';
import { totalOf, type CardTask, type CardTest, type ReportCard } from './report-card.ts';

/**
 * Builds Gradescope's `results.json`. Returns null if the grade is withheld after a grader error or interruption,
 * because Gradescope treats any file as a score. All output is plain text, so learner text is never rendered as HTML or
 * Markdown.
 */
export function gradescope(
  { noGradeReason, summary, tasks, tests, points }: ReportCard,
  seconds: number | undefined,
  visibleSuites?: ReadonlyMap<string, readonly string[]>,
) {
  if (noGradeReason !== null) return null;
  const hidden = new Set(
    tasks.flatMap((task) =>
      task.tests.filter(({ suite }) => visibleSuites?.get(task.fullId)?.includes(suite) === false),
    ),
  );
  return {
    score: points,
    ...(seconds !== undefined && { execution_time: seconds }),
    output: visibleSuites ? tasks.map((task) => publicSummary(task, hidden)).join('\n\n') : summary,
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
    stdout_visibility: 'hidden',
    tests: tests.map((test) => ({ ...resultOf(test), ...(hidden.has(test) && { visibility: 'after_published' }) })),
  };
}

/** Replaces the usual summary, whose points, diagnosis and commands also come from the hidden tests. */
function publicSummary({ id, title, problem, tests }: CardTask, hidden: ReadonlySet<CardTest>): string {
  const [shown, others] = [tests.filter((test) => !hidden.has(test)), tests.filter((test) => hidden.has(test))];
  const [total, withheld] = [totalOf(shown), totalOf(others)];
  const passed = shown.filter(({ outcome }) => outcome === 'passed').length;
  const points = `${total.points} of ${plural(total.maxPoints, 'point')}`;
  const rest = `${withheldPointsText(withheld.maxPoints)} You will see their results when grades are published.`;
  return [
    `${id} ${title}: ${passed} of ${plural(shown.length, 'public test')} passed, ${points}.`,
    ...(problem ? [problem.message] : []),
    ...(others.length > 0 ? [rest] : []),
  ].join('\n');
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
