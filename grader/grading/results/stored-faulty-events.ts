import { isEqual } from '../../harness/kernel/plain.ts';
import type { Failure } from '../../explain/failure.ts';
import { logRows } from '../../explain/transcript/event-log.ts';
import type { RunResult, TaskResult, TestResult } from './model.ts';

/**
 * Gives each replayed failure the faulty event that the `last` grading stored for the same run. A replay runs fewer
 * tests and seeds, so its own search may spend its budget on other failures.
 */
export function withStoredFaultyEvents(replay: RunResult, last: TaskResult | undefined): RunResult {
  const withStored = (test: TestResult): TestResult => {
    const stored = last?.tests.find(({ name }) => name === test.name)?.failure;
    return test.failure && stored?.faultyEvent !== undefined && isEqual(identityOf(stored), identityOf(test.failure))
      ? { ...test, failure: { ...test.failure, faultyEvent: stored.faultyEvent } }
      : test;
  };
  return { ...replay, tasks: replay.tasks.map((task) => ({ ...task, tests: task.tests.map(withStored) })) };
}

/** Returns the fields that change if an edit to the file has changed the run. */
function identityOf({ during, seed, events, summary, eventLog, playable }: Failure): unknown {
  return [during, seed, events, summary, logRows(eventLog), playable];
}
