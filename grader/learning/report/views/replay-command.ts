import { shortestQuery } from '../../../base/text/shortest-query.ts';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { findTests, queryFor, titleOf } from '../../../grading/results/test-title.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { rerunArgumentsOf } from './rerun-arguments.ts';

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
