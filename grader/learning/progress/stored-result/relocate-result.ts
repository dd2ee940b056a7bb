import { join } from 'node:path';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';

/** Captures a file's path within its workbook. */
const IN_WORKBOOK = /^.*[/\\]((?:tasks|solutions)[/\\].*)$/;

/** Points a stored result's absolute paths at `root`, because the workbook may have been moved or copied since. */
export function relocateResult(result: TaskResult, root: string): TaskResult {
  const relocate = (test: TestResult): TestResult => {
    const { failure } = test;
    const [, path] = IN_WORKBOOK.exec(failure?.location?.file ?? '') ?? [];
    if (!failure?.location || path === undefined) return test;
    const location = { ...failure.location, file: join(root, ...path.split(/[/\\]/)) };
    return { ...test, failure: { ...failure, location } };
  };
  return { ...result, tests: result.tests.map(relocate) };
}
