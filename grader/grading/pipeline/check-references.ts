import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { HostCommand } from '../isolate/sandbox.ts';
import { isConclusive } from '../results/verdicts.ts';
import type { RunResult, Task } from '../results/model.ts';
import {
  failedTestsOf,
  findReferenceFaults,
  withoutFaultyVerdicts,
  type ReferenceFault,
} from '../results/reference-results.ts';
import { referenceIn } from '../workbook/solutions.ts';
import { shortId } from '../workbook/task-names.ts';
import type { RunTests } from './run-tests.ts';

/**
 * Grades the references as if a student had handed them in, so a seed that they fail is replaced as it is for everybody.
 * Skips a task without a reference.
 */
export async function gradeReferences(
  root: string,
  runTests: RunTests,
  tasks: readonly Task[],
  options: SuiteOptions,
  host: HostCommand | undefined,
): Promise<RunResult> {
  const references = tasks.flatMap(({ id, folder, manifest, selectedTests }): readonly Task[] => {
    const submission = referenceIn(root, id);
    return submission === null ? [] : [{ id, folder, manifest, submission, ...(selectedTests && { selectedTests }) }];
  });
  if (references.length === 0) return { firstSeed: options.firstSeed, seeds: options.seeds, tasks: [] };
  return runTests(
    references,
    { ...options, withoutShrinking: true, withoutLines: true, withoutCauses: true },
    host && { host },
  );
}

/**
 * Repeats a submission's failed tests on the reference. If that fails one too, returns a result with a grader error,
 * which no format reports as a grade.
 */
export async function confirmFailures(
  runTests: RunTests,
  result: RunResult,
  {
    root,
    tasks,
    options,
    host,
  }: { root: string; tasks: readonly Task[]; options: SuiteOptions; host: HostCommand | undefined },
): Promise<RunResult> {
  if (result.interrupted || result.graderError !== undefined) return result;
  const failed = tasks.flatMap((task) => {
    const graded = result.tasks.find((one) => one.task === task.id);
    return graded && isConclusive(graded) && failedTestsOf(graded).length > 0
      ? { ...task, selectedTests: failedTestsOf(graded) }
      : [];
  });
  const checked = await gradeReferences(root, runTests, failed, options, host);
  if (checked.interrupted) return { ...result, interrupted: true };
  const faults = findReferenceFaults(checked);
  if (faults.length === 0) return result;
  const command = referenceCommand(faults, result, host !== undefined);
  return {
    ...result,
    tasks: result.tasks.map((task) => withoutFaultyVerdicts(task, faults)),
    // Students read this, so it doesn't quote what the reference returns.
    graderError: `${faults.map(describeFault).join(' ')} Tell your instructor, who can see why with: ${command}`,
  };
}

export function describeFault({ task, test, title, isGraderError }: ReferenceFault): string {
  const reference = `The reference solution of ${shortId(task)}`;
  if (test === null) return `${reference} can't be graded.`;
  return `${reference} ${isGraderError ? 'gets no verdict from' : 'fails'} the test "${title ?? test}".`;
}

/** The command that shows the faults in full. */
export function referenceCommand(
  faults: readonly ReferenceFault[],
  { firstSeed, seeds }: Pick<RunResult, 'firstSeed' | 'seeds'>,
  isIsolated: boolean,
): string {
  const ids = [...new Set(faults.map(({ task }) => shortId(task)))].join(' ');
  return `npx grade ${ids} --reference${isIsolated ? ' --isolated' : ''} --seed ${firstSeed}${seeds === null ? '' : ` --seeds ${seeds}`}`;
}
