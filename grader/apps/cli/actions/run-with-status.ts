import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import type { RunResult, Task } from '../../../grading/results/model.ts';
import { run, type RunRequest } from '../../../grading/runner/run-once.ts';
import { interruptible } from '../terminal/interruptible.ts';
import type { CommandContext } from '../command-context.ts';
import { createRunStatus, type RunStatusLine } from '../terminal/run-status.ts';
import { withSandboxForUntrusted, type RunSettings, type RunTests } from '../../../grading/pipeline/run-tests.ts';

/** Returns a function that runs tests with a live status line, until Ctrl-C. */
export function testRunnerOf(context: CommandContext): RunTests {
  return withSandboxForUntrusted(context.toolkit, (...request) => runWithStatus(context, ...request));
}

async function runWithStatus(
  { root, toolkit, terminal }: CommandContext,
  tasks: readonly Task[],
  options: SuiteOptions,
  request: RunSettings = {},
): Promise<RunResult> {
  const status = createRunStatus(terminal, tasks, {
    wanted: request.wanted,
    untilFailure: options.untilFailure,
  });
  try {
    return await runUntilInterrupted({ root, tasks, options, toolkit, ...request }, status);
  } finally {
    terminal.status(null);
  }
}

export function runUntilInterrupted(request: RunRequest, status: RunStatusLine): Promise<RunResult> {
  const onTest: RunRequest['onTest'] = (task, line) => {
    status.onTest(task, line);
    request.onTest?.(task, line);
  };
  return interruptible((signal) => run({ ...request, signal, onTest }));
}
