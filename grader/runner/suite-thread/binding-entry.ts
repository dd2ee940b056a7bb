import { test as registerTest } from '@vitest/runner';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import { bindInProcess } from './bind-in-process.ts';
import { StartGate } from './start-gate.ts';
import { currentJob, threadCommands } from './thread-job.ts';
import { writeLine } from '../child/write-line.ts';

const gate = new StartGate(threadCommands, () => writeLine({ kind: 'preloaded' }));

/**
 * Binds a suite to the job's submission at `unitIndex`. Called in the worker thread by the generated `#harness/suite`
 * modules.
 */
export function createBinding(unitIndex: number, suiteName: string): SuiteBinding {
  const job = currentJob();
  return job.waitsForStart
    ? gate.guard((register) => bindInProcess(job, unitIndex, suiteName, register), registerTest)
    : bindInProcess(job, unitIndex, suiteName, (test, body) => registerTest(test, body));
}
