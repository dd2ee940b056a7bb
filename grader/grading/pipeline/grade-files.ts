import { LEARNER_CACHE } from '../cache/cache-kinds.ts';
import { withCache, type Grade, type CacheRequest } from '../cache/with-cache.ts';
import { createDiagnosisWorker, type DiagnosisWorker } from '../diagnosis/diagnosis-worker.ts';
import type { HostCommand } from '../isolate/sandbox.ts';
import { addDiagnoses } from './add-diagnoses.ts';
import { confirmFailures } from './check-references.ts';
import type { RunTests } from './run-tests.ts';
import type { RunResult, Task } from '../results/model.ts';
import type { RunListener } from '../runner/parent/round.ts';
import type { RunRequest } from '../runner/node-runner.ts';

export interface GradingRequest extends CacheRequest {
  /** Whose files the tasks have. */
  readonly author: 'learner' | 'reference' | 'other';
  /** The command that starts a separate process for the graded code. */
  readonly host: HostCommand | undefined;
  /** The result will be reported to a course platform. */
  readonly isForPlatform: boolean;
  readonly allowsCache: boolean;
  /** By default, the grading starts its own. */
  readonly diagnosisWorker: DiagnosisWorker | undefined;
}

/** The callbacks with which an application runs the tests and shows their progress. */
export interface GradingDisplay {
  /** Opens the progress display, which is disposed once the files are diagnosed. */
  readonly open: (tasks: readonly Task[], worker: DiagnosisWorker | undefined) => ShownRun;
  /** Runs the references. */
  readonly runTests: RunTests;
  readonly onProblem: (message: string) => void;
}

export interface ShownRun extends Disposable {
  readonly run: (request: RunRequest) => Promise<RunResult>;
}

/** Runs and diagnoses the tasks, or takes their results from the cache. A course's grade is checked against the reference. */
export async function gradeFiles(request: GradingRequest, display: GradingDisplay): Promise<RunResult> {
  const grade: Grade = (tasks, listener) => runAndDiagnose({ ...request, tasks }, display, listener);
  if (request.author === 'reference') return grade(request.tasks);
  // A learner can edit the cache, so a course's grade never comes from it.
  if (request.host || request.isForPlatform)
    return confirmFailures(display.runTests, await grade(request.tasks), request);
  return request.allowsCache ? withCache(LEARNER_CACHE, request, grade) : grade(request.tasks);
}

async function runAndDiagnose(
  { root, toolkit, tasks, options, host, author, diagnosisWorker }: GradingRequest,
  { open, onProblem }: GradingDisplay,
  listener: RunListener = {},
): Promise<RunResult> {
  const worker = host ? undefined : (diagnosisWorker ?? createDiagnosisWorker(toolkit.diagnosis, root));
  const prepareDiagnosis = worker?.listener(tasks);
  const onTest: RunListener['onTest'] = (task, line) => {
    listener.onTest?.(task, line);
    prepareDiagnosis?.(task, line);
  };
  using shown = open(tasks, worker);
  const result = await shown.run({ root, toolkit, tasks, options, ...(host && { host }), ...listener, onTest });
  return await addDiagnoses(result, { root, onProblem, worker, gradedTasks: tasks, isOwnWork: author === 'learner' });
}
