import { createDiagnosisWorker } from '../../../grading/diagnosis/diagnosis-worker.ts';
import type { ByTask } from '../../../learning/progress/task-records.ts';
import type { RunResult } from '../../../grading/results/model.ts';
import { run, type RunRequest } from '../../../grading/runner/run-once.ts';
import type { Session } from '../session.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { createRunStatus } from '../terminal/run-status.ts';
import { addDiagnoses, addTypeErrorsOfSolved } from './add-diagnoses.ts';
import { createEarlyFailure } from './early-failure.ts';

/**
 * Grades and diagnoses files. A terminal shows the progress and the explained failure until the result is complete.
 * `hashes` are those of the files, if they are the learner's own.
 */
export async function runAndDiagnose(
  session: Session,
  request: Pick<RunRequest, 'tasks' | 'options' | 'host' | 'onAbnormalExit' | 'onTest'>,
  hashes?: ByTask<string>,
): Promise<RunResult> {
  const { root, toolkit, terminal } = session;
  const { tasks, host } = request;
  const worker = host ? undefined : (session.diagnosisWorker ?? createDiagnosisWorker(toolkit.diagnosis, root));
  const prepareDiagnosis = worker?.listener(tasks);
  const status = createRunStatus(terminal, tasks);
  const early = terminal.hasStatusLine
    ? createEarlyFailure(session, { worker, hashes, show: (report) => status.showAbove(report()) })
    : undefined;
  try {
    const result = await interruptible((signal) =>
      run({
        ...request,
        root,
        toolkit,
        signal,
        ...(early && { onCounterexample: early.offer }),
        onTest: (task, line) => {
          request.onTest?.(task, line);
          status.onTest(task, line);
          prepareDiagnosis?.(task, line);
        },
      }),
    );
    await early?.finish(result);
    const diagnosed = await addDiagnoses(session, result, worker, tasks);
    return hashes ? await addTypeErrorsOfSolved(diagnosed, worker) : diagnosed;
  } finally {
    terminal.status(null);
  }
}
