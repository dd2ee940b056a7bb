import type { TaskResult, TestResult } from '../../results/model.ts';
import { queryFor } from '../../results/test-title.ts';
import { escapeText } from '../../support/escape.ts';
import { rerunArgumentsOf } from './rerun-arguments.ts';

export function replayCommandFor(result: TaskResult, test: TestResult): string {
  const query = queryFor(test, result.tests);
  const seed = test.failure?.seed === undefined ? '' : ` --seed ${test.failure.seed}`;
  return escapeText(`npx grade replay ${rerunArgumentsOf(result)}${seed} --test "${query}"`);
}
