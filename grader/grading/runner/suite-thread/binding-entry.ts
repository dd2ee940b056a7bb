import type { SuiteBinding } from '../../../harness/suite/binding.ts';
import { bindInProcess } from './bind-in-process.ts';
import { StartGate } from './start-gate.ts';
import type { CollectedTest } from './test-order.ts';
import { currentJob, threadCommands } from './thread-job.ts';
import { writeLine } from '../child/write-line.ts';

const gate = new StartGate(threadCommands, () => writeLine({ kind: 'preloaded' }));

const collected: CollectedTest[] = [];
const registerTest = (name: string, body: CollectedTest['body']): void => void collected.push({ name, body });

/** Returns the tests that suites have registered since the last call. */
export function takeCollectedTests(): readonly CollectedTest[] {
  return collected.splice(0);
}

/**
 * Binds a suite to the job's submission at `unitIndex`. Called in the worker thread by the generated `#harness/suite`
 * modules.
 */
export function createBinding(unitIndex: number, suiteName: string): SuiteBinding {
  const job = currentJob();
  return job.waitsForStart
    ? gate.guard((register) => bindInProcess(job, unitIndex, suiteName, register), registerTest)
    : bindInProcess(job, unitIndex, suiteName, registerTest);
}
