import { version as workbookVersion } from '../../../package.json';
import { exitCodeOf, exitCodes } from '../../grading/results/exit-code.ts';
import type { Results, RunResult } from '../../grading/results/model.ts';
import { totalPoints, type Points } from '../../grading/results/total-points.ts';
import { jsonTask } from './json-task.ts';

/** Raise the version if a field is removed or changes its meaning. */
const HEAD = { format: 'the-consensus/run', version: 2 } as const;

/** Returns the document of `--json`, which docs/RESULTS.md describes. For a class, `points` is the student's mark. */
export function jsonReport(
  result: Results & Partial<RunResult>,
  root: string,
  { points, maxPoints }: Points = totalPoints(result),
): string {
  const { tasks, firstSeed, seeds, graderError, interrupted } = result;
  const exitCode = exitCodeOf(result);
  const isComplete = exitCode !== exitCodes.graderError && exitCode !== exitCodes.interrupted;
  return serialize({
    ...HEAD,
    workbookVersion,
    exitCode,
    points: isComplete ? points : null,
    maxPoints,
    firstSeed,
    seeds,
    graderError,
    interrupted,
    tasks: tasks.map((task) => jsonTask(task, root)),
  });
}

/** Returns the error document that replaces the report when nothing could be graded. */
export function jsonError(message: string, exitCode: number): string {
  return serialize({ ...HEAD, exitCode, error: message });
}

function serialize(document: object): string {
  return `${JSON.stringify(document, null, 2)}\n`;
}
