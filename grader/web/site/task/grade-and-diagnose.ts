import type { TestLine } from '../../../harness/suite/outcome.ts';
import { withDiagrams } from '../../../report/diagram/with-diagrams.ts';
import { isUngraded } from '../../../results/is-conclusive.ts';
import { knownFailure } from '../../../results/known-failure.ts';
import type { Task, TaskResult } from '../../../results/model.ts';
import type { GradingRequest, TaskGrader } from '../grading/task-grader.ts';
import { diagnoseRun, prepareDiagnosis } from '../language/client.ts';
import type { RunStatus } from './run-status.ts';
import { isAfterCurrentStep } from '../../../results/current-step.ts';

export interface FinishedRun {
  readonly result: TaskResult;
  readonly graderError: string | undefined;
}

/**
 * Resolves to null as soon as the tests are stopped. If only the diagnosis is stopped or fails, the result stands
 * without it. Rejects if the grader failed, so that there is no result.
 */
export async function gradeAndDiagnose(
  grader: TaskGrader,
  task: Task,
  request: GradingRequest & { readonly signal: AbortSignal },
  status: RunStatus,
): Promise<FinishedRun | null> {
  const { sources, signal } = request;
  const source = sources[task.id] ?? '';
  const stopped = new Promise<null>((resolve) => signal.addEventListener('abort', () => resolve(null)));
  let isPrepared = false;
  const onPreview = (line: TestLine): void => {
    if (signal.aborted) return;
    if (!isAfterCurrentStep(line.test, request.lastResult)) status.showFirstFailure(line);
    if (isPrepared || !knownFailure(task, line)) return;
    isPrepared = true;
    prepareDiagnosis(task, source);
  };
  const onTest = (line: TestLine): void => {
    if (!signal.aborted) status.showProgress(line);
    onPreview(line);
  };
  const run = await Promise.race([stopped, grader.grade({ ...request, onTest, onPreview })]);
  if (!run || run.interrupted) return null;
  if (run.tasks.every(isUngraded) && run.graderError !== undefined) throw new Error(run.graderError);
  status.showDiagnosing();
  const {
    tasks: [result],
    graderError,
  } = (await Promise.race([stopped, diagnoseRun(run, source).catch(() => null)])) ?? run;
  if (!result) throw new Error(graderError ?? 'The grader returned no result.');
  return { result: await withDiagrams(result), graderError };
}
