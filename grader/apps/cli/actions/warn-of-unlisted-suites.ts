import { escapeText } from '../../../base/text/escape.ts';
import { unlistedSuiteProblems } from '../../../grading/workbook/unlisted-suites.ts';
import type { CommandContext } from '../command-context.ts';

/** Warns of test files that somebody has added to these tasks without listing their tests. */
export async function warnOfUnlistedSuites(
  { terminal, loadTasks }: CommandContext,
  taskIds: readonly string[],
): Promise<void> {
  const tasks = (await loadTasks()).tasks.filter(({ id }) => taskIds.includes(id));
  const problems = await Promise.all(tasks.map(unlistedSuiteProblems));
  for (const problem of problems.flat()) terminal.note(`Warning: ${escapeText(problem)}`);
}
