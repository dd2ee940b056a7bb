import { VERDICTS_ONLY } from './variant.ts';
import type { Task, TaskResult } from '../../grading/results/model.ts';
import { UsageError } from '../../base/usage-error.ts';
import { escapeText } from '../../base/text/escape.ts';
import type { RunTests } from '../../grading/pipeline/run-tests.ts';
import { suiteOptions } from '../../grading/pipeline/suite-options.ts';
import { isConclusive } from '../../grading/results/verdicts.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';

/** Thrown when Ctrl-C interrupts a grading whose partial results must not be stored. */
export class Interrupted extends Error {}

/** What is graded: the workbook's own variants, or a wrong file from anybody. */
type Subject = 'checkpoints' | 'mutants' | 'wrong file';

/** Grades files whose outcomes will be stored, with the default seeds. Throws unless each result reflects its code. */
export async function gradeForRecord(
  runTests: RunTests,
  subject: Subject,
  tasks: readonly Task[],
  options: SuiteOptions = { ...suiteOptions({}), ...VERDICTS_ONLY },
): Promise<readonly TaskResult[]> {
  const run = await runTests(tasks, options);
  if (run.interrupted) throw new Interrupted();
  // A wrong file that doesn't load is not the workbook's fault.
  const broken = run.tasks.find(subject === 'wrong file' ? (result) => !isConclusive(result) : isBrokenVariant);
  if (!broken && run.graderError === undefined) return run.tasks;
  if (subject !== 'wrong file')
    throw new UsageError(
      `The ${subject} can't be graded, so nothing was written. Run \`npx grade dev check${broken ? ` ${broken.task}` : ''}\`.`,
    );
  const check = `npx grade ${shortId(tasks[0]?.id ?? '')} --reference`;
  throw new UsageError(
    escapeText(
      `The tests gave no verdict, so nothing was written. Check them with \`${check}\`. ${run.graderError ?? ''}`.trim(),
    ),
  );
}

function isBrokenVariant({ problem, tests }: TaskResult): boolean {
  return problem !== undefined || tests.some(({ verdict }) => verdict === 'grader-error');
}
