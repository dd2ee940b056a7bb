import type { ByTask } from '../../../learning/progress/task-records.ts';
import type { CommandContext } from '../command-context.ts';
import { createRunStatus } from '../terminal/run-status.ts';
import { createEarlyFailure } from './early-failure.ts';
import { testRunnerOf, runUntilInterrupted } from './run-with-status.ts';
import type { GradingDisplay } from '../../../grading/pipeline/grade-files.ts';

/**
 * Shows a grading's progress and its explained failure until the result is complete. `hashes` are those of the files,
 * if they are the learner's own.
 */
export function createGradingDisplay(context: CommandContext, hashes: ByTask<string> | undefined): GradingDisplay {
  const { terminal } = context;
  const open: GradingDisplay['open'] = (tasks, worker) => {
    const status = createRunStatus(terminal, tasks);
    const early = terminal.hasStatusLine
      ? createEarlyFailure(context, { worker, hashes, show: (report) => status.showAbove(report()) })
      : undefined;
    return {
      run: async (request) => {
        const result = await runUntilInterrupted(
          { ...request, ...(early && { onCounterexample: early.offer }) },
          status,
        );
        await early?.finish(result);
        return result;
      },
      [Symbol.dispose]: () => terminal.status(null),
    };
  };
  return { open, runTests: testRunnerOf(context), onProblem: terminal.note };
}
