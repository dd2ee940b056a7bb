import type { Task } from '../../../grading/results/model.ts';
import { readProgress, selectTaskIfNoneInProgress } from '../../../learning/progress/progress.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { currentElective, nextTask, taskStatuses } from '../../../learning/progress/task-status.ts';
import { completionText } from '../../../learning/report/views/progress-text.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { resolveTasks } from '../actions/resolve-tasks.ts';
import { resolveIsolation } from '../actions/isolation.ts';
import { offerLostWork } from '../actions/work-backups.ts';
import { runOptions, tasksArgument } from '../options.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { watchTasks } from '../watch/watch-tasks.ts';
import { suchAs } from '../actions/edition-examples.ts';
import { suiteOptions } from '../../../grading/pipeline/suite-options.ts';

const SUMMARY = 'Grade a task again whenever you save it';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    // A shell's wildcard may expand to several files of one task.
    'watch [task] [files..]',
    SUMMARY,
    (command) =>
      command
        .usage(`$0 watch [task]\n\n${SUMMARY}`)
        .positional('task', {
          type: 'string',
          describe: 'Task number, name or folder (default: the task that you are working on, or the next one)',
        })
        .positional('files', tasksArgument)
        .hide('files')
        .options({
          seeds: runOptions.seeds,
          seed: runOptions.seed,
          isolated: runOptions.isolated,
          unsafe: runOptions.unsafe,
        })
        .option('poll', {
          type: 'boolean',
          default: false,
          describe: 'Poll for changes, on file systems that do not report them',
        })
        .epilogue('During a grading, the keys n, r, x and q act at once, and the others wait for its end.')
        .example([
          ['$0 watch', 'Watch the next task'],
          ['$0 watch task-03', 'Watch one task; keyboard shortcuts are listed below the report'],
        ]),
    async (args) => {
      const options = suiteOptions(args);
      const task = await selectTaskToWatch(context, args.task === undefined ? [] : [args.task, ...args.files]);
      const host = await resolveIsolation(context, args);
      if (task) return finish(await watchTasks(context, task, { options, poll: args.poll, ...(host && { host }) }));
      await printCompletion(context);
      await offerLostWork(context);
      finish(exitCodes.passed);
    },
  );

async function selectTaskToWatch(context: CommandContext, selectors: readonly string[]): Promise<Task | null> {
  if (selectors.length === 0) {
    const [{ tasks }, progress] = await Promise.all([context.loadTasks(), readProgress(context.root)]);
    if (tasks.length === 0) throw new UsageError(TEXT.noTasks);
    const statuses = taskStatuses(tasks, progress);
    return (currentElective(statuses) ?? nextTask(statuses))?.task ?? null;
  }
  const [task, ...more] = await resolveTasks(context, selectors);
  if (!task || more.length > 0)
    throw new UsageError(`Name one task to watch${await suchAs(context, 'npx grade watch task-03')}.`);
  await selectTaskIfNoneInProgress(context.root, (await context.loadTasks()).tasks, task);
  return task;
}

async function printCompletion({ root, terminal, loadTasks }: CommandContext): Promise<void> {
  const { tasks } = await loadTasks();
  const completion = completionText(taskStatuses(tasks, await readProgress(root)));
  const example = `npx grade watch ${shortId(tasks[0]?.id ?? 'task-01')}`;
  terminal.print([completion, `Name a task to watch it anyway: ${example}`]);
}
