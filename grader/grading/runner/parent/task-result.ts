import { basename } from 'node:path';
import { isSolved } from '../../results/verdicts.ts';
import type { LoadProblem, ReplacedPart, Task, TaskResult, TestResult } from '../../results/model.ts';
import { pathIn } from '../../../base/system/relative-paths.ts';

/**
 * Builds a task's result from its test results so far. `replacedParts` lists the learner's earlier solutions that were
 * replaced by reference solutions in these tests.
 */
export function taskResult(
  root: string,
  task: Task,
  tests: readonly TestResult[],
  compileProblem: LoadProblem | undefined,
  replacedParts: readonly ReplacedPart[] = [],
): TaskResult {
  const problem = compileProblem ?? findLoadProblem(tests);
  const sum = (list: readonly { readonly points: number }[]): number =>
    list.reduce((total, { points }) => total + points, 0);
  const result = {
    task: task.id,
    title: task.manifest.title,
    file: pathIn(root, task.submission),
    ...(task.isReference && { reference: true as const }),
    ...(problem && { problem }),
    ...(replacedParts.length > 0 && { standIns: replacedParts }),
    ...(task.manifest.steps && { steps: task.manifest.steps }),
    tests: tests.map(({ measurements: _measurements, ...test }) => test),
    points: sum(tests.filter(({ verdict }) => verdict === 'pass')),
    maxPoints: sum(tests),
    ...(task.manifest.withheldPoints !== undefined && { withheldPoints: task.manifest.withheldPoints }),
  };
  const scorecard = tests.flatMap(({ measurements = [] }) => measurements);
  return scorecard.length > 0 && isSolved(result) ? { ...result, scorecard } : result;
}

/** Reports a single load problem if every test failed while loading the file. */
function findLoadProblem(tests: readonly TestResult[]): LoadProblem | undefined {
  const failures = tests.map(({ failure }) => failure);
  const [first] = failures;
  if (!first || !failures.every((failure) => failure?.kind === 'load')) return undefined;
  const locationText = first.location
    ? ` at ${basename(first.location.file)}:${first.location.line}:${first.location.column}`
    : '';
  return {
    kind: 'load',
    message: `The file can't be loaded${locationText}: ${first.summary.replace(/\.$/, '')}.`,
    ...(first.location && { line: first.location.line }),
  };
}
