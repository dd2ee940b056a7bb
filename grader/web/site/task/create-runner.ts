import { withDiagrams } from '../../../report/diagram/with-diagrams.ts';
import { knownFailure } from '../../../results/known-failure.ts';
import type { RunResult, Task, TaskResult } from '../../../results/model.ts';
import type { Sources } from '../book.ts';
import type { TaskGrader } from '../grading/task-grader.ts';
import { diagnoseRun, prepareDiagnosis } from '../language/client.ts';
import type { RunStatus } from './run-status.ts';

export interface RunRequest {
  readonly sources: Sources;
  readonly lastResult: TaskResult | undefined;
  readonly status: RunStatus;
  readonly signal: AbortSignal;
}

export interface FinishedRun {
  readonly result: TaskResult;
  readonly graderError: string | undefined;
}

/**
 * Returns a function that grades and diagnoses. It resolves to null as soon as the tests are stopped, and to the result
 * without a diagnosis if only that is stopped or fails.
 */
export function createRunner(task: Task, grader: TaskGrader): (request: RunRequest) => Promise<FinishedRun | null> {
  /** The grader takes one run at a time, and a stopped run needs a moment to end. */
  let previous: Promise<unknown> = Promise.resolve();

  const runTests = async ({ sources, lastResult, status, signal }: RunRequest): Promise<RunResult | null> => {
    if (signal.aborted) return null;
    let isPrepared = false;
    return grader.grade({
      sources,
      lastResult,
      signal,
      onPreview: (line) => void (signal.aborted || status.showFirstFailure(line)),
      onTest: (line) => {
        if (signal.aborted) return;
        status.onTest(line);
        if (isPrepared || !knownFailure(task, line)) return;
        isPrepared = true;
        prepareDiagnosis(task, sources[task.id] ?? '');
      },
    });
  };

  return async (request) => {
    const { sources, status, signal } = request;
    const stopped = new Promise<null>((resolve) => signal.addEventListener('abort', () => resolve(null)));
    const testing = previous.then(() => runTests(request));
    previous = testing.catch(() => undefined);
    const run = await Promise.race([stopped, testing]);
    if (!run || run.interrupted) return null;
    status.showDiagnosing();
    const diagnosed = await Promise.race([stopped, diagnoseRun(run, sources[task.id] ?? '').catch(() => null)]);
    const {
      tasks: [result],
      graderError,
    } = diagnosed ?? run;
    if (!result) throw new Error(graderError ?? 'The grader returned no result.');
    return { result: await withDiagrams(result), graderError };
  };
}
