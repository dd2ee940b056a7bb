import { escapeText } from '../../../base/text/escape.ts';
import { withSandboxForUntrusted, type RunSettings, type RunTests } from '../../../grading/pipeline/run-tests.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import type { RunResult, Task, TestResult } from '../../../grading/results/model.ts';
import { run, type RunRequest } from '../../../grading/runner/node-runner.ts';
import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import type { CommandContext } from '../command-context.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { createRunStatus, type RunStatusLine } from '../terminal/run-status.ts';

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
  const status = createRunStatus(terminal, tasks, { wanted: request.wanted, options });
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

/**
 * Reruns the named tests of a task. Returns an exit code instead if the run is interrupted or the code does not load; a
 * load error is printed.
 */
export async function rerunTests(
  context: CommandContext,
  task: Task,
  tests: readonly string[],
  options: SuiteOptions,
): Promise<readonly TestResult[] | ExitCode> {
  const result = await testRunnerOf(context)([task], options, { wanted: (test) => tests.includes(test) });
  if (result.interrupted) return exitCodes.interrupted;
  if (result.graderError !== undefined) throw new Error(result.graderError);
  const [graded] = result.tasks;
  if (graded?.problem) return reportLoadError(context, graded.problem);
  return graded?.tests.filter(({ name }) => tests.includes(name)) ?? [];
}

/** Prints why the learner's file failed to load and returns the matching exit code. */
export function reportLoadError(
  { terminal }: CommandContext,
  { message, frame }: { readonly message: string; readonly frame?: string },
): ExitCode {
  terminal.print([
    ...wrap(escapeText(message), terminal.width),
    ...(frame === undefined ? [] : ['', ...frame.split('\n').map(escapeText)]),
  ]);
  return exitCodes.notLoaded;
}
