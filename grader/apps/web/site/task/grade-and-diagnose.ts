import { needsTypeCheck } from '../../../../grading/diagnosis/needs-diagnosis.ts';
import type { TestLine } from '../../../../harness/suite/outcome.ts';
import { digestOf } from '../../../../harness/trace/trace.ts';
import { withStepHistory, isPlannedUndecided } from '../../../../learning/progress/step-arrival.ts';
import { withDiagrams } from '../../../../learning/report/diagram/with-diagrams.ts';
import { isUngraded } from '../../../../grading/results/verdicts.ts';
import type { Task, TaskResult, TaskProgress, RunResult } from '../../../../grading/results/model.ts';
import type { GradingRequest, TaskGrader } from '../grading/task-grader.ts';
import { diagnoseRun, prepareDiagnosis } from '../language/client.ts';
import type { RunStatus } from './run-status.ts';

interface RunInputs extends Required<Pick<GradingRequest, 'sources' | 'signal'>> {
  /** The task's progress before this grading. */
  readonly stored: TaskProgress | undefined;
}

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
  { sources, signal, stored }: RunInputs,
  status: RunStatus,
): Promise<FinishedRun | null> {
  const source = sources[task.id] ?? '';
  const stopped = new Promise<null>((resolve) => signal.addEventListener('abort', () => resolve(null)));
  let isPrepared = false;
  const onTest = (line: TestLine): void => {
    if (signal.aborted) return;
    status.showProgress(line);
    if (isPrepared || !('verdict' in line) || !needsTypeCheck([line])) return;
    isPrepared = true;
    prepareDiagnosis(task, source);
  };
  const showEarly = async (partial: RunResult): Promise<void> => {
    for (const diagnosed of (await diagnoseRun(partial, source)).tasks) {
      const result = withStepHistory(diagnosed, stored, digestOf(source));
      if (!signal.aborted && !isPlannedUndecided(result, stored)) status.showFailure(result);
    }
  };
  const onCounterexample = (partial: RunResult): void => void showEarly(partial);
  const run = await Promise.race([stopped, grader.grade({ sources, signal, onTest, onCounterexample })]);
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
