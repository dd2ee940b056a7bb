import { UsageError } from '../../base/usage-error.ts';
import { sandboxedHost } from '../isolate/sandbox.ts';
import type { RunResult, Task, TaskResult } from '../results/model.ts';
import type { RunRequest } from '../runner/node-runner.ts';
import type { Toolkit } from '../runner/toolkit.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';

export type RunSettings = Pick<RunRequest, 'host' | 'wanted' | 'children' | 'onTest' | 'onTask' | 'onAbnormalExit'>;

/** Runs the tasks' tests. An application supplies it, to show the progress. If interrupted, it returns the results so far. */
export type RunTests = (tasks: readonly Task[], options: SuiteOptions, settings?: RunSettings) => Promise<RunResult>;

/** Makes untrusted submissions run in a sandbox, even if the settings have no `host`. */
export function withSandboxForUntrusted(toolkit: Toolkit, runTests: RunTests): RunTests {
  return async (tasks, options, settings = {}) => {
    const untrusted = tasks.filter(({ isUntrusted }) => isUntrusted);
    if (settings.host || untrusted.length === 0) return runTests(tasks, options, settings);
    const host = await sandboxedHost(toolkit.host);
    if ('refusal' in host) throw new UsageError(host.refusal);
    const isolated = await runTests(untrusted, options, { ...settings, host });
    const trusted = tasks.filter(({ isUntrusted }) => !isUntrusted);
    if (trusted.length === 0 || isolated.interrupted || isolated.graderError !== undefined) return isolated;
    const others = await runTests(trusted, options, settings);
    const resultOf = (task: Task): TaskResult | undefined =>
      task.isUntrusted ? isolated.tasks[untrusted.indexOf(task)] : others.tasks[trusted.indexOf(task)];
    return { ...others, tasks: tasks.flatMap((task) => resultOf(task) ?? []) };
  };
}
