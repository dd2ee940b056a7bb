import type { Block } from '../../../learning/report/terminal/layout/blocks.ts';
import { pagesOf } from '../../../learning/report/terminal/layout/pages.ts';
import { progressBar } from '../../../learning/report/terminal/layout/progress-bar.ts';
import { describeTestProgress } from '../../../learning/report/views/test-progress.ts';
import { endsTesting, type StopOptions } from '../../../grading/results/ends-testing.ts';
import type { Task } from '../../../grading/results/model.ts';
import type { RunListener } from '../../../grading/runner/parent/round.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { Terminal } from './terminal.ts';
import { titleNamed } from '../../../grading/results/test-title.ts';

const STATUS_INTERVAL_MS = 80;

/** The status line and the cursor each need a row. */
const RESERVED_ROWS = 2;

export interface RunStatusLine {
  readonly onTest: NonNullable<RunListener['onTest']>;
  readonly redraw: () => void;
  /** Shows this text in place of the running test's name from now on. */
  readonly setNotice: (text: string) => void;
  /** Shows as much of a report as fits the window, because rows that scroll away can't be erased. */
  readonly showAbove: (report: readonly Block[]) => void;
}

interface StatusOptions {
  /** Selects the tests that will run. Defaults to all. */
  readonly wanted?: ((test: string) => boolean) | undefined;
  readonly options?: StopOptions;
}

/** Shows a run's progress. The caller erases the status afterwards. */
export function createRunStatus(
  terminal: Terminal,
  tasks: readonly Task[],
  { wanted = () => true, options }: StatusOptions = {},
): RunStatusLine {
  const namesOf = ({ selectedTests, manifest }: Task): readonly string[] =>
    selectedTests ?? manifest.tests.map(({ name }) => name);
  const tests = tasks.flatMap(namesOf).filter((name) => wanted(name)).length;
  let above: readonly string[] = [];
  let activity = '';
  let notice: string | undefined;
  let writtenAt = 0;
  let done = 0;
  const endedByTask = new Map<Task, number>();
  const redraw = (): void => {
    writtenAt = Date.now();
    terminal.status(`${progressBar(done, tests)}  ${escapeText(notice ?? activity)}`, above);
  };
  return {
    redraw,
    setNotice: (text) => {
      notice = text;
      redraw();
    },
    showAbove: (report) => {
      const { size, paint } = terminal;
      if (size) [above = []] = pagesOf(report, { ...size, rows: size.rows - RESERVED_ROWS }, paint, { canTurn: false });
      redraw();
    },
    onTest: (task, line) => {
      if (line.kind === 'end') {
        const before = endedByTask.get(task) ?? 0;
        endedByTask.set(task, before + 1);
        const test = task.manifest.tests.find(({ name }) => name === line.test);
        const isLast = endsTesting({ ...options, ...task.options }, { ...test, ...line });
        done += isLast ? namesOf(task).length - before : 1;
        return;
      }
      activity = `${shortId(task.id)}  ${titleNamed(line.test, task.manifest.tests)}${describeTestProgress(line)}`;
      if (Date.now() - writtenAt >= STATUS_INTERVAL_MS) redraw();
    },
  };
}
