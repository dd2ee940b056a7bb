import type { DiagnosisWorker } from '../../../grading/diagnosis/diagnosis-worker.ts';
import { isSolved } from '../../../grading/results/is-conclusive.ts';
import type { RunResult, Task } from '../../../grading/results/model.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import type { Session } from '../session.ts';

/**
 * Adds the most likely mistakes to the result's failures, using `worker` if one was started during the run. If
 * diagnosis fails, prints the reason and returns the result unchanged.
 */
export async function addDiagnoses(
  { root, terminal }: Session,
  result: RunResult,
  worker?: DiagnosisWorker,
  gradedTasks: readonly Task[] = [],
): Promise<RunResult> {
  if (!result.tasks.some(({ tests }) => tests.some(({ failure }) => failure))) return result;
  const reply = await worker?.diagnose(result);
  if (reply && 'diagnosed' in reply) return reply.diagnosed;
  if (reply) {
    terminal.note(reply.problem);
    return result;
  }
  try {
    // These modules are slow to load, so import them only when a test has failed.
    const { diagnose } = await import('../../../grading/diagnosis/diagnose.ts');
    const { loadMistakes } = await import('../../../grading/diagnosis/load-mistakes.ts');
    return await diagnose(result, {
      root,
      mistakes: await loadMistakes(
        root,
        result.tasks.map(({ task }) => task),
      ),
      gradedTasks,
    });
  } catch (error) {
    terminal.note(messageOf(error));
    return result;
  }
}

/** Adds the type errors of the learner's solved files, which the tests may have missed. If the worker fails, adds none. */
export async function addTypeErrorsOfSolved(
  result: RunResult,
  worker: DiagnosisWorker | undefined,
): Promise<RunResult> {
  if (result.interrupted || !result.tasks.some(isSolved)) return result;
  const reply = await worker?.checkSolved(result);
  return reply && 'diagnosed' in reply ? reply.diagnosed : result;
}
