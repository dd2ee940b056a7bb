import { mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nextHint } from '../../apps/cli/commands/hint.ts';
import { createCommandContext } from '../../apps/cli/command-context.ts';
import { createTerminal, reportOptions } from '../../apps/cli/terminal/terminal.ts';
import { saveLastRun } from '../../learning/progress/last-run.ts';
import { runLines } from '../../learning/report/terminal/run-lines.ts';
import { screenLines } from '../../learning/report/terminal/screen-lines.ts';
import type { Task, TaskResult } from '../../grading/results/model.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';

const repository = join(import.meta.dirname, '../../..');

export const COLUMNS = 80;

/** What `grade <task>` prints, and then `grade hint` until its last hint. */
export interface Outputs {
  readonly screen: string;
  readonly hints: readonly string[];
}

/** Prints a result with the command line's functions, for a learner who has graded nothing before. */
export async function render(task: Task, result: TaskResult): Promise<Outputs> {
  const root = scratchFolder();
  for (const folder of [taskFolder(task.id), 'tasks/shared-mistakes']) {
    mkdirSync(dirname(join(root, folder)), { recursive: true });
    symlinkSync(join(repository, folder), join(root, folder), 'junction');
  }
  let printed = '';
  const stream = { columns: COLUMNS, write: (text: string): string => (printed += text) };
  const terminal = createTerminal([], { stdout: stream, stderr: stream, env: {} });
  const context = createCommandContext({ root, cwd: root, toolkit: toolkitIn(root), terminal }, {});
  const options = reportOptions(root, terminal);
  const print = (lines: readonly string[]): string => {
    terminal.print(lines);
    const text = printed;
    printed = '';
    return text;
  };

  const run = { tasks: [result], firstSeed: 1, seeds: null };
  const screen = print(runLines(run, options, screenLines));
  await saveLastRun(root, run);
  const hints: string[] = [];
  while (hints.length === 0 || hints.at(-1)?.includes('The next hint:'))
    hints.push(print((await nextHint(context, task, false))(options)));
  return { screen, hints };
}
