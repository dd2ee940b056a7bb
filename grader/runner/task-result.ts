import { basename } from 'node:path';
import type { LoadProblem, StandIn, Task, TaskResult, TestResult } from '../results/model.ts';
import { pathIn } from '../support/path-in.ts';

/** What is known of a submission by now. */
export function taskResult(
  root: string,
  task: Task,
  tests: readonly TestResult[],
  notCompiled: LoadProblem | undefined,
  standIns: readonly StandIn[] = [],
): TaskResult {
  const problem = notCompiled ?? notLoaded(tests);
  const sum = (list: readonly { readonly points: number }[]): number =>
    list.reduce((total, { points }) => total + points, 0);
  return {
    task: task.id,
    title: task.manifest.title,
    file: pathIn(root, task.submission),
    ...(problem && { problem }),
    ...(standIns.length > 0 && { standIns }),
    tests,
    points: sum(tests.filter(({ verdict }) => verdict === 'pass')),
    maxPoints: sum(tests),
  };
}

/** A file that compiles may still throw as it is loaded, and then every test says the same. */
function notLoaded(tests: readonly TestResult[]): LoadProblem | undefined {
  const failures = tests.map(({ failure }) => failure);
  const [first] = failures;
  if (!first || !failures.every((failure) => failure?.atLoad)) return undefined;
  const place = first.location
    ? ` at ${basename(first.location.file)}:${first.location.line}:${first.location.column}`
    : '';
  return {
    kind: 'load',
    message: `The file can't be loaded${place}: ${first.summary.replace(/\.$/, '')}.`,
    ...(first.location && { line: first.location.line }),
  };
}
