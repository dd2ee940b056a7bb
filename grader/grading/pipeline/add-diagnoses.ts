import type { DiagnosisWorker } from '../diagnosis/diagnosis-worker.ts';
import { isSolved } from '../results/verdicts.ts';
import type { RunResult, Task, TaskResult } from '../results/model.ts';
import { messageOf } from '../../base/text/message-of.ts';

export interface DiagnosisOptions {
  readonly root: string;
  /** Called with the reason if the diagnosis fails. The result is then returned unchanged. */
  readonly onProblem: (message: string) => void;
  /** The thread that diagnoses, if it was started during the run. */
  readonly worker?: DiagnosisWorker | undefined;
  readonly gradedTasks?: readonly Task[];
  /** The files are the learner's own, so the solved ones are checked for type errors that the tests may have missed. */
  readonly isOwnWork?: boolean;
}

/** Adds the most likely mistakes to the result's failures. */
export async function addDiagnoses(result: RunResult, options: DiagnosisOptions): Promise<RunResult> {
  const diagnosed = await diagnoseFailures(result, options);
  if (!options.isOwnWork || diagnosed.interrupted || !diagnosed.tasks.some(isSolved)) return diagnosed;
  const reply = await options.worker?.checkSolved(diagnosed);
  return reply && 'diagnosed' in reply ? reply.diagnosed : diagnosed;
}

async function diagnoseFailures(
  result: RunResult,
  { root, onProblem, worker, gradedTasks = [] }: DiagnosisOptions,
): Promise<RunResult> {
  if (!result.tasks.some(({ tests }) => tests.some(({ failure }) => failure))) return result;
  const reply = await worker?.diagnose(result);
  if (reply && 'diagnosed' in reply) return reply.diagnosed;
  if (reply) {
    onProblem(reply.problem);
    return result;
  }
  try {
    // These modules are slow to load, so import them only when a test has failed.
    const { diagnose } = await import('../diagnosis/diagnose.ts');
    const { loadMistakes } = await import('../diagnosis/load-mistakes.ts');
    return await diagnose(result, {
      root,
      mistakes: await loadMistakes(
        root,
        result.tasks.map(({ task }) => task),
      ),
      gradedTasks,
    });
  } catch (error) {
    onProblem(messageOf(error));
    return result;
  }
}

/** Diagnoses one task's result without waiting for the compiler to load, so type errors may be missing. */
export async function diagnoseQuickly(
  root: string,
  run: RunResult,
  result: TaskResult,
  worker: DiagnosisWorker | undefined,
): Promise<RunResult> {
  const reply = worker?.isWarm() ? await worker.diagnose({ ...run, tasks: [result] }) : null;
  if (reply && 'diagnosed' in reply) return reply.diagnosed;
  // Imported lazily, so that passing runs don't load them.
  const [{ diagnoseTask }, mistakes] = await Promise.all([
    import('../diagnosis/diagnose-task.ts'),
    import('../diagnosis/load-mistakes.ts').then(({ loadMistakes }) => loadMistakes(root, [result.task])),
  ]);
  return { ...run, tasks: [await diagnoseTask(result, { mistakes })] };
}
