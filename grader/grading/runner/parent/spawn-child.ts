import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { usageFlags } from '../../isolate/process-usage.ts';
import { killTree, processTreeOptions } from '../../../base/system/platform.ts';
import { defaultLimits } from '../limits.ts';
import { SIMULATION_FLAGS } from '../../../base/system/v8-flags.ts';

type Child = ChildProcessWithoutNullStreams;

let spare: { readonly file: string; readonly child: Child } | undefined;

/** Returns a suite process without a job: the spare one if it has this file and heap limit, and otherwise a new one. */
export function spawnChild(file: string, heapMbMax: number, folder?: string): Child {
  if (spare?.file === file && heapMbMax === defaultLimits.heapMbMax && isRunning(spare.child)) {
    const { child } = spare;
    spare = undefined;
    return child;
  }
  return spawn(process.execPath, [`--max-old-space-size=${heapMbMax}`, ...SIMULATION_FLAGS, ...usageFlags(), file], {
    ...processTreeOptions,
    cwd: folder,
    stdio: ['pipe', 'pipe', 'pipe', 'pipe', 'pipe'],
    env: childEnvironment(),
  });
}

/**
 * Runs `action` while a spare suite process loads the harness on a second core, which would otherwise be idle until the
 * tasks are found and the cache is checked. Stops the process afterwards if no grading has taken it.
 */
export async function withSpareChild<T>(file: string, action: () => Promise<T>): Promise<T> {
  if (availableParallelism() === 1) return action();
  // If the spare can't start, the grading spawns another process and reports that one's error.
  spare = { file, child: spawnChild(file, defaultLimits.heapMbMax).on('error', () => undefined) };
  try {
    return await action();
  } finally {
    stopSpare();
  }
}

function stopSpare(): void {
  if (spare && isRunning(spare.child)) killTree(spare.child);
  spare = undefined;
}

function isRunning({ pid, exitCode, signalCode }: Child): boolean {
  return pid !== undefined && exitCode === null && signalCode === null;
}

/** Fixes the locale and time zone so that they can't affect a verdict. */
function childEnvironment(): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(
    // Loading extra certificates triples Node's startup time, and the child needs no TLS.
    ([name]) => name !== 'NODE_OPTIONS' && name !== 'NODE_EXTRA_CA_CERTS' && !name.startsWith('VITEST'),
  );
  return { ...Object.fromEntries(inherited), TZ: 'UTC', LC_ALL: 'C', NODE_ENV: 'test' };
}
