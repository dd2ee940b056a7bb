import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import type { Task, TestResult } from '../../../grading/results/model.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { reportLoadError } from './report-load-error.ts';
import { testRunnerOf } from './run-with-status.ts';
import type { CommandContext } from '../command-context.ts';

/**
 * Reruns the named tests of a task. Returns an exit code instead if the run is interrupted or the code does not load; a
 * load error is printed.
 */
export async function rerunTests(
  context: CommandContext,
  task: Task,
  tests: readonly string[],
  options: SuiteOptions,
): Promise<readonly TestResult[] | ExitCode> {
  const result = await testRunnerOf(context)([task], options, { wanted: (test) => tests.includes(test) });
  if (result.interrupted) return exitCodes.interrupted;
  if (result.graderError !== undefined) throw new Error(result.graderError);
  const [graded] = result.tasks;
  if (graded?.problem) return reportLoadError(context, graded.problem);
  return graded?.tests.filter(({ name }) => tests.includes(name)) ?? [];
}
