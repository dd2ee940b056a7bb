import { rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import type { HostCommand } from '../isolate/sandbox.ts';
import type { RunResult } from '../results/model.ts';
import type { Backend } from './backend.ts';
import { codeHostLimits, defaultLimits } from './limits.ts';
import { ignoredFiles } from './parent/ignored-files.ts';
import type { RunListener } from './parent/round.ts';
import { superviseChild } from './parent/supervise-child.ts';
import { createRunner, type Runner, type RunnerSettings } from './runner.ts';
import type { Toolkit } from './toolkit.ts';
import { newWorkFolder, removeAbandoned } from './work-folder.ts';

export interface RunnerRequest extends Omit<RunnerSettings, 'isIsolated'> {
  readonly toolkit: Toolkit;
  /**
   * The command that starts an isolated process for a submission. If absent, submissions run in the same process as the
   * suites.
   */
  readonly host?: HostCommand;
}

/** Opens a runner that compiles into a temporary folder and runs the suites in child processes. */
export function openRunner(request: RunnerRequest): Runner {
  return createRunner({ ...request, isIsolated: request.host !== undefined }, processBackend(request));
}

export function processBackend({
  root,
  tasks,
  options,
  toolkit,
  host,
  limits: requestedLimits,
}: RunnerRequest): Backend {
  if (host) removeAbandoned();
  const folder = newWorkFolder();
  const isolation = host && { host, limits: codeHostLimits({ ...defaultLimits, ...requestedLimits }, options.seeds) };
  return {
    // A suite process and its sandbox keep two cores busy.
    cores: Math.ceil(availableParallelism() / (host ? 2 : 1)),
    launch: (limits, onLine) => superviseChild({ file: toolkit.child, folder, limits, onLine }),
    openCompiler: async () => {
      // Imported lazily, because esbuild is slow to load.
      const { prepare } = await import('./parent/compile-job-files.ts');
      return prepare({ root, tasks, folder, toolkit, options, ...(isolation && { isolation }) });
    },
    ignoredFiles: (task) => ignoredFiles(task, host !== undefined),
    close: () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }),
  };
}

export interface RunRequest extends RunnerRequest, RunListener {}

/** Grades the tasks once in child processes and returns a result for every listed test. */
export async function run(request: RunRequest): Promise<RunResult> {
  const runner = openRunner(request);
  try {
    return await runner.grade(request);
  } finally {
    await runner.close();
  }
}
