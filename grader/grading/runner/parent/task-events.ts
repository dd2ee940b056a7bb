import { failedTestsOf, isSettled } from '../../results/counterexample.ts';
import { testsSoFar, priorityOf } from '../../results/lesson-steps.ts';
import type { RunResult, Task, TaskResult } from '../../results/model.ts';
import type { Unit, RunListener } from './round.ts';

/** Wraps a listener so that test events trigger its `onCounterexample` and `onTask`. */
export function withTaskEvents(
  listener: RunListener,
  units: readonly Unit[],
  resultSoFar: (unit: Unit) => RunResult,
): RunListener {
  const { onTest, onTask, onCounterexample } = listener;
  const settled = new Set<Task>();
  const onEnd = (task: Task): void => {
    const unit = units.find((one) => one.task === task) as Unit;
    const { ledger } = unit;
    const pending = ledger.unfinished();
    const taskResult = (run = resultSoFar(unit)): TaskResult => run.tasks[0] as TaskResult;
    if (pending.length === 0) return onTask?.(task, taskResult());
    if (!onCounterexample || settled.has(task)) return;
    const { steps = [] } = task.manifest;
    const tests = testsSoFar({ steps, tests: ledger.results() });
    const failed = failedTestsOf({ tests }).map((test) => ({ failure: test.failure, ...priorityOf(test, steps) }));
    if (failed.some(({ failure }) => failure.kind === 'load') || !isSettled(task.id, steps, failed, pending)) return;
    settled.add(task);
    const run = resultSoFar(unit);
    onCounterexample({ ...run, tasks: [{ ...taskResult(run), isPartial: true }] });
  };
  return {
    ...listener,
    onTest: (task, line) => {
      onTest?.(task, line);
      if (line.kind === 'end') onEnd(task);
    },
  };
}
