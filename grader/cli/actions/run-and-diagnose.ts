import { createDiagnosisWorker } from '../../diagnosis/diagnosis-worker.ts';
import { readLastRun } from '../../progress/last-run.ts';
import type { RunResult, Task, TaskResult } from '../../results/model.ts';
import { run, type RunRequest } from '../../runner/run-once.ts';
import type { Session } from '../session.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { createRunStatus } from '../terminal/run-status.ts';
import { addDiagnoses } from './add-diagnoses.ts';

/** Grades the learner's files. A terminal shows the progress and the first failure until the result is complete. */
export async function runAndDiagnose(
  session: Session,
  request: Pick<RunRequest, 'tasks' | 'options' | 'host' | 'onAbnormalExit' | 'onTest'>,
): Promise<RunResult> {
  const { root, toolkit, terminal } = session;
  const { tasks, host } = request;
  const hasPreview = terminal.canAsk && !tasks.some(({ isReference }) => isReference);
  const lastRuns = hasPreview ? await Promise.all(tasks.map(({ id }) => readLastRun(root, id))) : [];
  const diagnosisWorker = host
    ? undefined
    : (session.diagnosisWorker ?? createDiagnosisWorker(toolkit.diagnosis, root));
  const prepareDiagnosis = diagnosisWorker?.listener();
  const previous = (task: Task): TaskResult | undefined => lastRuns[tasks.indexOf(task)]?.result;
  const status = createRunStatus(terminal, tasks, { previous });
  try {
    const result = await interruptible((signal) =>
      run({
        ...request,
        root,
        toolkit,
        signal,
        lastResults: (task) => previous(task)?.tests ?? [],
        onPreview: status.onPreview,
        onTest: (task, line) => {
          request.onTest?.(task, line);
          status.onTest(task, line);
          prepareDiagnosis?.(task, line);
        },
      }),
    );
    return await addDiagnoses(session, result, diagnosisWorker, tasks);
  } finally {
    terminal.status(null);
  }
}
