import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { LoadProblem, ManifestTest, Task, TestResult } from '../results/model.ts';
import type { DebugMode } from './job.ts';
import { superviseChild } from './parent/supervise-child.ts';
import { createLedger } from './parent/ledger.ts';
import { defaultLimits, type Limits } from './limits.ts';
import type { Toolkit } from './toolkit.ts';
import { newWorkFolder } from './work-folder.ts';

/** Limits for an interactive session. The timeouts are the longest that a timer allows, about 24 days. */
const interactiveLimits: Limits = {
  ...defaultLimits,
  startMsMax: 2 ** 31 - 1,
  heartbeatTimeoutMs: 2 ** 31 - 1,
  residentMbMax: Infinity,
};

const BREAKPOINT_SOURCE =
  '// Paused just before your code runs. Step into the call below.\nexport function callYours(yours, self, args) {\n  debugger;\n  return yours.apply(self, args);\n}\n';

export interface DebugRequest {
  readonly root: string;
  readonly task: Task;
  readonly test: ManifestTest;
  readonly options: SuiteOptions;
  readonly toolkit: Toolkit;
  /** The call to pause before, and the inspector's port (0 for any). If absent, the run only counts calls. */
  readonly stop?: { readonly call: number; readonly port: number };
  readonly signal: AbortSignal;
  /** Ignored if `stop` is set. */
  readonly limits?: Partial<Limits>;
  /** Receives the child's process group, which must not outlive this process. */
  readonly onStart?: (group: number) => void;
  /** Called with the inspector's URL when the child waits for a debugger, or with null if the port is in use. */
  readonly onWaiting?: (url: string | null) => void;
}

export interface DebugRun {
  /** Set if the file can't be loaded, in which case nothing ran. */
  readonly problem?: LoadProblem;
  readonly result: TestResult | undefined;
  /** The number of the first call in the last step that started. After a hang, it identifies the hanging step. */
  readonly lastCall: number | undefined;
  /** The process's output, if it exited before the test finished. */
  readonly exitOutput?: string;
}

/** Runs one test in a child process that either counts calls to the learner's code or pauses before one of them. */
export async function debugRun(request: DebugRequest): Promise<DebugRun> {
  const { root, task, test, options, toolkit, stop, signal } = request;
  const folder = newWorkFolder();
  const callCountFile = join(folder, 'calls');
  const limits = stop ? interactiveLimits : { ...defaultLimits, ...request.limits };
  // The ledger collects the test's result. The job has a single submission (unit), whose index is 0.
  const ledger = createLedger(0, task.id, task.manifest, limits, (name) => name === test.name);
  const tools = { ...toolkit, child: toolkit.debug, binding: toolkit.debug };
  const child = superviseChild({
    file: tools.child,
    folder,
    limits,
    onLine: (line) => {
      if (!('unit' in line)) return;
      if (line.kind === 'waiting') request.onWaiting?.(line.url ?? null);
      ledger.record(line);
      // The test is over, but an attached inspector would keep the process alive.
      if (line.kind === 'test' && line.line.kind === 'end') child.stop();
    },
  });
  if (child.pid !== undefined) request.onStart?.(child.pid);
  const end = (): void => child.stop();
  signal.addEventListener('abort', end);
  try {
    const { prepare } = await import('./parent/compile-job-files.ts');
    const { job, problems } = await prepare({ root, tasks: [task], folder, toolkit: tools, options })();
    const problem = problems.get(0);
    if (problem || signal.aborted) {
      child.stop();
      await child.ended;
      return { ...(problem && { problem }), result: undefined, lastCall: undefined };
    }
    const debug = stop ? prepareBreakpoint(folder, stop) : ({ do: 'count', file: callCountFile } as const);
    child.run({
      ...job,
      debug,
      units: job.units.map((unit) => ({ ...unit, suites: [{ name: test.suite, tests: [test.name] }] })),
    });
    const exit = await child.ended;
    if (exit.kind !== 'stopped') ledger.recordAbnormalExit(exit);
    const result = ledger.results().find(({ name, verdict }) => name === test.name && verdict !== 'not-run');
    return { result, lastCall: readLastCall(callCountFile), ...(!result && { exitOutput: exit.output.trim() }) };
  } finally {
    signal.removeEventListener('abort', end);
    child.stop();
    await child.ended;
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

function prepareBreakpoint(folder: string, { call, port }: NonNullable<DebugRequest['stop']>): DebugMode {
  const file = join(folder, 'step-into-your-code.mjs');
  writeFileSync(file, BREAKPOINT_SOURCE);
  return { do: 'stop', call, port, breakpointUrl: pathToFileURL(file).href };
}

function readLastCall(file: string): number | undefined {
  try {
    const call = readFileSync(file).readDoubleLE();
    return call > 0 ? call : undefined;
  } catch {
    return undefined;
  }
}
