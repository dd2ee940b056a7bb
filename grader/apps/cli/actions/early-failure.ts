import type { DiagnosisWorker } from '../../../grading/diagnosis/diagnosis-worker.ts';
import { failureToDiagnose } from '../../../grading/diagnosis/needs-diagnosis.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { isPlannedUndecided } from '../../../learning/progress/step-arrival.ts';
import type { ByTask } from '../../../learning/progress/task-records.ts';
import { screenBlocks } from '../../../learning/report/terminal/screen-lines.ts';
import { watchPointers } from '../../../learning/report/views/failure/pointers.ts';
import { taskView } from '../../../learning/report/views/view.ts';
import type { RunResult } from '../../../grading/results/model.ts';
import type { CommandContext } from '../command-context.ts';
import type { Block } from '../../../learning/report/terminal/layout/blocks.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { withPlaceInLesson } from '../../../learning/study/place-in-lesson.ts';
import { diagnoseQuickly } from '../../../grading/pipeline/add-diagnoses.ts';

/**
 * Explains a grading's counterexample before its later tests and its type check have finished. The final report may add
 * a type error or the likely mistake. Rarely, it marks other lines or explains another failure.
 */
export interface EarlyFailure {
  /** Shows the first result that it is given. */
  readonly offer: (run: RunResult) => void;
  /** Resolves when nothing remains to be shown. Call it before the final diagnosis. */
  readonly finish: (run: RunResult) => Promise<void>;
}

export interface EarlyFailureOptions {
  readonly worker: DiagnosisWorker | undefined;
  /** The hashes of the graded files, if they are the learner's own. */
  readonly hashes: ByTask<string> | undefined;
  /** `report` formats the failure for the terminal's current width. */
  readonly show: (report: () => readonly Block[]) => void;
}

export function createEarlyFailure(context: CommandContext, options: EarlyFailureOptions): EarlyFailure {
  let showing: Promise<void> | undefined;
  const offer: EarlyFailure['offer'] = (run) => {
    // The final diagnosis reports any error.
    showing ??= explain(context, run, options).catch(() => undefined);
  };
  return {
    offer,
    finish: async (run) => {
      // Nothing has been offered if the last step fails, but the compiler may still be loading.
      if (!run.interrupted && options.worker?.isWarm() === false) offer(run);
      await showing;
    },
  };
}

async function explain(
  context: CommandContext,
  run: RunResult,
  { worker, hashes, show }: EarlyFailureOptions,
): Promise<void> {
  const { root, terminal } = context;
  const failed = run.tasks.find(failureToDiagnose);
  if (!failed) return;
  const diagnosed = await diagnoseQuickly(root, run, failed, worker);
  const [result = failed] = (hashes ? await withPlaceInLesson(context, diagnosed, hashes) : diagnosed).tasks;
  if (hashes && isPlannedUndecided(result, (await readProgress(root))[result.task])) return;
  show(() => screenBlocks(taskView(result, root, watchPointers), reportOptions(root, terminal), true));
}
