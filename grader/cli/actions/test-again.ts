import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { Task, TestResult } from '../../results/model.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { notLoaded } from './not-loaded.ts';
import { runWatched } from './run-watched.ts';
import type { Session } from '../session.ts';

/** Runs some tests of a task once more; or, where that comes to nothing, the exit code: why has been said. */
export async function testAgain(
  session: Session,
  task: Task,
  tests: readonly string[],
  options: SuiteOptions,
): Promise<readonly TestResult[] | ExitCode> {
  const result = await runWatched(session, [task], options, { wanted: (test) => tests.includes(test) });
  if (result.interrupted) return exitCodes.interrupted;
  if (result.graderError !== undefined) throw new Error(result.graderError);
  const [graded] = result.tasks;
  if (graded?.problem) return notLoaded(session, graded.problem);
  return graded?.tests.filter(({ name }) => tests.includes(name)) ?? [];
}
