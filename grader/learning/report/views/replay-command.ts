import { escapeText } from '../../../base/text/escape.ts';
import { shortestQuery } from '../../../base/text/shell-arguments.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { findTests, queryFor, titleOf } from '../../../grading/results/test-title.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';

export function replayCommandFor(result: TaskResult, test: TestResult): string {
  const { seed, scenario } = test.failure ?? {};
  const command = `npx grade replay ${rerunArgumentsOf(result)}${seed === undefined ? '' : ` --seed ${seed}`}`;
  if (scenario === undefined) return escapeText(`${command} --test "${queryFor(test, result.tests)}"`);
  // The test's first words would make this command too long for one line.
  const query = shortestQuery(titleOf(test), (words) => findTests(words, result.tests).every((one) => one === test));
  return escapeText(`${command} --test ${quoted(query)} --scenario ${quoted(scenario)}`);
}

function quoted(text: string): string {
  return /^\w[\w-]*$/.test(text) ? text : `"${text}"`;
}

/** Returns the arguments with which `grade` and `grade replay` run the same code again, such as `task-03`. */
export function rerunArgumentsOf({ task, reference }: Pick<TaskResult, 'task' | 'reference'>): string {
  return reference ? `${shortId(task)} --reference` : shortId(task);
}
