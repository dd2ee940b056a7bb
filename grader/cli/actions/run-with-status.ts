import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { RunResult, Task } from '../../results/model.ts';
import { run, type RunRequest } from '../../runner/run-once.ts';
import { interruptible } from '../terminal/interruptible.ts';
import type { Session } from '../session.ts';
import { createRunStatus } from '../terminal/run-status.ts';

/**
 * Runs the tasks' tests, optionally filtered by `wanted`, with a live status line. `host` is the command that starts a
 * sandbox for the graded code. On Ctrl-C, returns the results so far.
 */
export async function runWithStatus(
  { root, toolkit, terminal }: Session,
  tasks: readonly Task[],
  options: SuiteOptions,
  request: Pick<RunRequest, 'host' | 'wanted' | 'children' | 'batchSizeMax' | 'onTest'> = {},
): Promise<RunResult> {
  const status = createRunStatus(terminal, tasks, {
    wanted: request.wanted,
    untilFailure: options.untilFailure,
  });
  const onTest: RunRequest['onTest'] = (task, line) => {
    status.onTest(task, line);
    request.onTest?.(task, line);
  };
  try {
    return await interruptible((signal) => run({ root, tasks, options, toolkit, signal, ...request, onTest }));
  } finally {
    terminal.status(null);
  }
}
