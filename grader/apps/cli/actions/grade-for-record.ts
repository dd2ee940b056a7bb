import { optionsByMode } from '../../../teaching/authoring/grading-modes.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { suiteOptions } from '../options.ts';
import type { Session } from '../session.ts';
import { runWithStatus } from './run-with-status.ts';

/** Ctrl-C has ended a grading whose results are of no use unless they are complete. */
export class Interrupted extends Error {}

/** Grades files whose outcomes will be stored, with the default seeds. `subject` names them in an error. */
export async function gradeForRecord(
  session: Session,
  subject: 'checkpoints' | 'mutants',
  tasks: readonly Task[],
): Promise<readonly TaskResult[]> {
  const run = await runWithStatus(session, tasks, optionsByMode(suiteOptions({})).verdictsOnly);
  if (run.interrupted) throw new Interrupted();
  const broken = run.tasks.find(
    ({ problem, tests }) => problem !== undefined || tests.some(({ verdict }) => verdict === 'grader-error'),
  );
  if (broken || run.graderError !== undefined)
    throw new UsageError(
      `The ${subject} can't be graded, so nothing was written. Run \`npx grade dev check${broken ? ` ${broken.task}` : ''}\`.`,
    );
  return run.tasks;
}
