import type { TestLine } from '../../harness/suite/outcome.ts';
import type { Task } from '../../results/model.ts';
import {
  verdictChangeLines,
  triggerLine,
  type KnownVerdicts,
  type GradingTrigger,
} from '../../report/terminal/watch-lines.ts';
import { createStatusWriter } from '../actions/run-with-status.ts';
import { reportOptions } from '../terminal/terminal.ts';
import type { WatchContext } from './watch-context.ts';

export interface ChangeReporterOptions {
  readonly task: Task;
  /** The verdicts of the previous run. */
  readonly previousVerdicts: KnownVerdicts;
  readonly trigger: GradingTrigger;
  /** Called after printing a change, at which point the last report is no longer on screen. */
  readonly onChange: () => void;
}

/**
 * Returns a test listener that updates the status line and, on an interactive terminal, prints newly fixed or broken
 * tests as they finish. The full report replaces this output.
 */
export function createChangeReporter(
  { session, hasKeys }: Pick<WatchContext, 'session' | 'hasKeys'>,
  { task, previousVerdicts, trigger, onChange }: ChangeReporterOptions,
): (line: TestLine) => void {
  const { root, terminal } = session;
  const writeStatus = createStatusWriter(terminal, [task]);
  let isFirst = true;
  return (line) => {
    const changes =
      hasKeys && line.kind === 'end'
        ? verdictChangeLines(previousVerdicts, line.test, line, reportOptions(root, terminal))
        : [];
    if (changes.length > 0) {
      terminal.status(null);
      if (isFirst) terminal.clear();
      terminal.print(isFirst ? [triggerLine(task, trigger, null), '', ...changes] : changes);
      isFirst = false;
      onChange();
    }
    writeStatus(task, line);
  };
}
