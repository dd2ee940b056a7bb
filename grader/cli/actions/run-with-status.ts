import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { TestLine } from '../../harness/suite/outcome.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import type { RunResult, Task } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { progressBar } from '../../report/terminal/progress-bar.ts';
import { run, type RunRequest } from '../../runner/run.ts';
import { shortId } from '../../workbook/task-id.ts';
import { interruptible } from '../terminal/interruptible.ts';
import type { Session } from '../session.ts';
import type { Terminal } from '../terminal/terminal.ts';

const STATUS_INTERVAL_MS = 80;

/**
 * Runs the tasks' tests, optionally filtered by `wanted`, with a live status line. `host` is the command that starts a
 * sandbox for the graded code. On Ctrl-C, returns the results so far.
 */
export async function runWithStatus(
  { root, toolkit, terminal }: Session,
  tasks: readonly Task[],
  options: SuiteOptions,
  { onTest, ...request }: Pick<RunRequest, 'host' | 'wanted' | 'onTest' | 'onAbnormalExit'> = {},
): Promise<RunResult> {
  const writeStatus = createStatusWriter(terminal, tasks, request.wanted);
  const listener: typeof onTest = (task, line) => {
    writeStatus(task, line);
    onTest?.(task, line);
  };
  try {
    return await interruptible((signal) =>
      run({
        root,
        tasks,
        options,
        toolkit,
        signal,
        onTest: listener,
        ...request,
      }),
    );
  } finally {
    terminal.status(null);
  }
}

/** Returns a test listener that updates the status line with the progress, the failure count and the current test. */
export function createStatusWriter(
  terminal: Terminal,
  tasks: readonly Task[],
  wanted: (test: string) => boolean = () => true,
): (task: Task, line: TestLine) => void {
  const tests = tasks.flatMap(({ manifest }) => manifest.tests).filter(({ name }) => wanted(name)).length;
  let writtenAt = 0;
  let done = 0;
  let failed = 0;
  return ({ id }, line) => {
    if (line.kind === 'end') {
      done += 1;
      if (line.verdict !== 'pass' && !isNotWritten(line)) failed += 1;
      return;
    }
    const now = Date.now();
    if (now - writtenAt < STATUS_INTERVAL_MS) return;
    writtenAt = now;
    // An `alive` event is a running test's heartbeat. It has no total (`of`) during model checking.
    const testProgress =
      line.kind !== 'alive' ? '' : line.of === undefined ? `  ${line.done} states` : `  ${line.done} of ${line.of}`;
    terminal.status(
      escapeText(
        `${progressBar(done, tests)}  ${shortId(id)}  ${failed > 0 ? `✗ ${failed}  ` : ''}${line.test}${testProgress}`,
      ),
    );
  };
}
