import { withLeftoverStubs } from '../../../../grading/diagnosis/leftover-stubs.ts';
import { failureToDiagnose, needsTypeCheck } from '../../../../grading/diagnosis/needs-diagnosis.ts';
import type { RunResult, Task, TaskResult } from '../../../../grading/results/model.ts';
import { askSpareWorker, askWorker } from './connection.ts';

export { catalogueOf } from './mistakes.ts';

/** After this, the diagnosis does without TypeScript. The worker carries on, so it is ready for the next grading. */
const WAIT_MS_MAX = 12_000;

/** Whether a file still has stubs. As in the CLI, a file that can't be parsed counts as written. */
export async function hasStubs(source: string): Promise<boolean> {
  return source.includes('notWritten') && askWorker(undefined, (worker) => worker.hasStubs(source)).catch(() => false);
}

/** Whether every function of the source is a stub. */
export async function isStarter(source: string): Promise<boolean> {
  return source.includes('notWritten') && askWorker(undefined, (worker) => worker.isStarter(source)).catch(() => false);
}

/** Starts the type check that `diagnoseRun` may need, so that it overlaps with the tests. */
export function prepareDiagnosis(task: Task, source: string): void {
  askWorker(source, (worker) => worker.typeCheck({ path: task.submission, source })).catch(() => undefined);
}

/**
 * Adds the cause, mistakes and type errors to a result, as the CLI does. Never rejects: if TypeScript is unavailable or
 * too slow, only the run's evidence is used, and if that fails too, the result is unchanged.
 */
export async function diagnoseRun(result: RunResult, source: string): Promise<RunResult> {
  return { ...result, tasks: await Promise.all(result.tasks.map((task) => diagnoseTask(task, source))) };
}

async function diagnoseTask(result: TaskResult, source: string): Promise<TaskResult> {
  if (!result.tests.some(({ failure }) => failure)) return result;
  if (!failureToDiagnose(result) && !needsTypeCheck(result.tests))
    return withLeftoverStubs({ ...result, diagnoses: [] }, source);
  return withinTime(askWorker(source, (worker) => worker.diagnose(result, source)))
    .catch(() => askSpareWorker((worker) => worker.diagnose(result)))
    .catch(() => result);
}

function withinTime<T>(answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('TypeScript has not answered.')), WAIT_MS_MAX);
    void answer.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
