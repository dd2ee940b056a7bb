import { logLines } from '../../../explain/transcript/event-log.ts';
import { isWholeNodeTask } from '../../../protocols/index.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import { readLastRunOf } from '../../../learning/progress/last-run.ts';
import type { Task, TestResult } from '../../../grading/results/model.ts';
import type { PlayOptions } from '../../../learning/play/play-setup.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { suiteOptionsForReplay } from '../options.ts';
import { printMessage } from '../terminal/print-message.ts';
import type { CommandContext } from '../command-context.ts';
import { describeMissingRun } from './describe-missing-run.ts';
import { rerunTests } from './run-tests.ts';
import { titleOf } from '../../../grading/results/test-title.ts';
import { isClusterRun } from '../../../grading/results/featured-run.ts';
import { testsSoFar } from '../../../grading/results/lesson-steps.ts';

/**
 * Reproduces a failing run from the task's last grading, for `grade play`. If there is none, prints the reason and
 * returns an exit code.
 */
export async function reproduceFailedRun(context: CommandContext, task: Task): Promise<PlayOptions | ExitCode> {
  const taskName = shortId(task.id);
  const saved = await readLastRunOf(context.root, task);
  const last = saved.result;
  const runs = (last?.tests ?? []).filter(
    (test) =>
      (test.suite !== 'unit' || isClusterRun(test)) &&
      test.failure &&
      test.verdict !== 'grader-error' &&
      !isNotWritten(test),
  );
  // Pick the shortest run, as the report does. A whole node's summary has a line per change, so it is no measure.
  const reported = last && isWholeNodeTask(task.id) ? counterexampleOf(last) : undefined;
  const soFar = runs.filter((test) => last && testsSoFar(last).includes(test) && isClusterRun(test));
  const failed = reported ?? (soFar.length > 0 ? soFar : runs).sort((a, b) => scheduleLength(a) - scheduleLength(b))[0];
  if (!failed) {
    const reason = saved.result
      ? `No run failed when ${taskName} was last graded. Grade it first: npx grade ${taskName}`
      : describeMissingRun(context, task.id, saved);
    printMessage(context, `${reason}. Or play it from the start: npx grade play ${taskName}`);
    return exitCodes.failed;
  }
  const results = await rerunTests(context, task, [failed.name], suiteOptionsForReplay(failed.failure));
  if (typeof results === 'number') return results;
  const [rerun] = results;
  // `playable` holds the data needed to step through the run in the browser.
  const { playable, summary = '' } = rerun?.failure ?? {};
  if (playable) return { failed: [{ name: '', summary, ...playable }] };
  printMessage(
    context,
    `“${titleOf(failed)}” ${rerun?.verdict === 'pass' ? 'passes now' : 'has no run that can be played'}. To play from the start: npx grade play ${taskName}`,
  );
  return exitCodes.failed;
}

/** A cluster test may fail on a table row, which can't be played and so sorts last. */
function scheduleLength({ failure }: TestResult): number {
  return failure?.eventLog && failure.kind !== 'row' ? logLines(failure.eventLog).length : Infinity;
}
