import type { TestLine } from '../../harness/suite/outcome.ts';
import { firstFailureLines } from '../../report/terminal/first-failure-lines.ts';
import { progressBar } from '../../report/terminal/progress-bar.ts';
import { describeTestProgress } from '../../report/views/test-progress.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import { knownFailure } from '../../results/known-failure.ts';
import type { Task, TaskResult } from '../../results/model.ts';
import type { RunListener } from '../../runner/parent/round.ts';
import { escapeText } from '../../support/escape.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { Terminal } from './terminal.ts';
import { titleNamed } from '../../results/test-title.ts';
import { isAfterCurrentStep } from '../../results/current-step.ts';

const STATUS_INTERVAL_MS = 80;

export type StatusListener = Required<Pick<RunListener, 'onTest' | 'onPreview'>>;

interface StatusOptions {
  /** Selects the tests that will run. Defaults to all. */
  readonly wanted?: ((test: string) => boolean) | undefined;
  readonly showsFailure?: boolean;
  /** Returns a task's previous result. Failures after its current step are left to the report. */
  readonly previous?: (task: Task) => TaskResult | undefined;
  /** Whether a task's first failure ends its tests. */
  readonly untilFailure?: true | undefined;
}

/** Shows a run's progress, below its first failure as soon as there is one. The caller erases the status afterwards. */
export function createRunStatus(
  terminal: Terminal,
  tasks: readonly Task[],
  { wanted = () => true, showsFailure = true, previous, untilFailure }: StatusOptions = {},
): StatusListener & { readonly redraw: () => void } {
  const namesOf = ({ selectedTests, manifest }: Task): readonly string[] =>
    selectedTests ?? manifest.tests.map(({ name }) => name);
  const tests = tasks.flatMap(namesOf).filter((name) => wanted(name)).length;
  let firstFailure: readonly string[] = [];
  let activity = '';
  let writtenAt = 0;
  let done = 0;
  let failed = 0;
  const endedByTask = new Map<Task, number>();
  const redraw = (): void => {
    writtenAt = Date.now();
    terminal.status(`${progressBar(done, tests)}  ${escapeText(activity)}`, firstFailure);
  };
  const showFirstFailure = (task: Task, line: TestLine): void => {
    const failure = showsFailure && firstFailure.length === 0 && knownFailure(task, line);
    if (!failure || isAfterCurrentStep(line.test, previous?.(task))) return;
    firstFailure = firstFailureLines(task.id, titleNamed(line.test, task.manifest.tests), failure, terminal.width);
    redraw();
  };
  return {
    redraw,
    onPreview: showFirstFailure,
    onTest: (task, line) => {
      showFirstFailure(task, line);
      if (line.kind === 'end') {
        const before = endedByTask.get(task) ?? 0;
        endedByTask.set(task, before + 1);
        done += untilFailure && line.verdict !== 'pass' ? namesOf(task).length - before : 1;
        if (line.verdict !== 'pass' && !isNotWritten(line) && !isAfterCurrentStep(line.test, previous?.(task)))
          failed += 1;
        return;
      }
      activity = `${shortId(task.id)}  ${failed > 0 ? `✗ ${failed}  ` : ''}${titleNamed(line.test, task.manifest.tests)}${describeTestProgress(line)}`;
      if (Date.now() - writtenAt >= STATUS_INTERVAL_MS) redraw();
    },
  };
}
