import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import { sandboxedHost } from '../../../grading/isolate/sandbox.ts';
import type { RunResult, Task, TaskResult } from '../../../grading/results/model.ts';
import { run, type RunRequest } from '../../../grading/runner/run-once.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { interruptible } from '../terminal/interruptible.ts';
import type { Session } from '../session.ts';
import { createRunStatus } from '../terminal/run-status.ts';

type RunSettings = Pick<RunRequest, 'host' | 'wanted' | 'children' | 'batchSizeMax' | 'onTest'>;

/**
 * Runs the tasks' tests, optionally filtered by `wanted`, with a live status line. `host` is the command that starts a
 * sandbox for the graded code. An untrusted submission gets one anyway. On Ctrl-C, returns the results so far.
 */
export async function runWithStatus(
  session: Session,
  tasks: readonly Task[],
  options: SuiteOptions,
  request: RunSettings = {},
): Promise<RunResult> {
  const untrusted = tasks.filter(({ isUntrusted }) => isUntrusted);
  if (request.host || untrusted.length === 0) return runTogether(session, tasks, options, request);
  const host = await sandboxedHost(session.toolkit.host);
  if ('refusal' in host) throw new UsageError(host.refusal);
  const isolated = await runTogether(session, untrusted, options, { ...request, host });
  const trusted = tasks.filter(({ isUntrusted }) => !isUntrusted);
  if (trusted.length === 0 || isolated.interrupted || isolated.graderError !== undefined) return isolated;
  const others = await runTogether(session, trusted, options, request);
  const resultOf = (task: Task): TaskResult | undefined =>
    task.isUntrusted ? isolated.tasks[untrusted.indexOf(task)] : others.tasks[trusted.indexOf(task)];
  return { ...others, tasks: tasks.flatMap((task) => resultOf(task) ?? []) };
}

async function runTogether(
  { root, toolkit, terminal }: Session,
  tasks: readonly Task[],
  options: SuiteOptions,
  request: RunSettings,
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
