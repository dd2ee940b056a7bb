import { test as registerTest } from '@vitest/runner';
import type { SuiteBinding } from '../harness/suite/binding.ts';
import { bindUnit } from './bind-unit.ts';
import { waitForStart } from './start-gate.ts';
import { currentJob } from './thread-job.ts';
import { writeLine } from './write-line.ts';

/** One function per test, which runs it on the reference solution to warm up the JIT. */
const warmUpTests: (() => Promise<void>)[] = [];
let shouldStopWarmUp = (): boolean => false;
/** Polling for the start command costs as much as several calls to the code, so it is done only periodically. */
const CALLS_PER_POLL = 32;
let calls = 0;

/**
 * Binds a suite to the job's submission at `unitIndex`. Called in the worker thread by the generated `#harness/suite`
 * modules.
 */
export function bindWorker(unitIndex: number, suiteName: string): SuiteBinding {
  const job = currentJob();
  if (!job.waitsForStart) return bindUnit(job, unitIndex, suiteName, (test, body) => registerTest(test, body));
  // A preloaded job reports that it is ready, and its tests wait for the start command.
  const begin = (): Promise<void> => waitForStart({ onReady: () => writeLine({ kind: 'preloaded' }), warmUp });
  const binding = bindUnit(job, unitIndex, suiteName, (test, body, warmUpTest) => {
    warmUpTests.push(warmUpTest);
    registerTest(test, () => begin().then(body));
  });
  return {
    ...binding,
    // Called whenever a call to the code under test returns. Throwing here aborts a warm-up test.
    onAnswer: () => {
      if (++calls % CALLS_PER_POLL === 0 && shouldStopWarmUp()) throw new Error('Warm-up has ended.');
      binding.onAnswer?.();
    },
  };
}

async function warmUp(shouldStart: () => boolean): Promise<void> {
  shouldStopWarmUp = shouldStart;
  for (const warmUpTest of warmUpTests) {
    if (shouldStart()) break;
    await warmUpTest().catch(() => undefined);
  }
  shouldStopWarmUp = () => false;
}
