import { readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { loadStarter } from '../../../../teaching/authoring/starter-of.ts';
import { replaceWork } from '../../../../learning/progress/replace-work.ts';
import { workFileOf } from '../../actions/work-backups.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { resolveTasksOrEverything } from '../../actions/resolve-tasks.ts';
import { devTasksArgument } from '../../options.ts';
import type { AddCommand } from '../../command-context.ts';
import { solutionFolder } from '../../../../grading/workbook/task-folders.ts';

/** `grade dev starters`: generates the stub files that learners fill in. */
export const addDevStarters: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'starters [tasks..]',
    'Regenerate the starters from the contracts, and back up any work in the files that they replace',
    (command) =>
      command
        .positional('tasks', devTasksArgument)
        .option('check', { type: 'boolean', default: false, describe: 'Write nothing; fail if a starter differs' })
        .example([
          ['$0 dev starters task-03', 'Regenerate one starter'],
          ['$0 dev starters --check', 'Check that all starters are up to date'],
        ]),
    async (args) => {
      const tasks = await resolveTasksOrEverything(context, args.tasks.map(String));
      const differing: string[] = [];
      for (const task of tasks) {
        const starter = await loadStarter(context.root, task);
        if (starter === null) throw new UsageError(`${solutionFolder(task.id)} has no reference. Write it first.`);
        const file = join(task.folder, task.manifest.file);
        if (starter === (await readFile(file, 'utf8').catch(() => ''))) continue;
        differing.push(
          `${relative(context.root, file)}: ${args.check ? 'out of date' : await write(context.root, task, starter)}`,
        );
      }
      const summary = `${tasks.length - differing.length} of ${tasks.length} starters are up to date.`;
      context.terminal.print([...differing, ...(differing.length === 0 || args.check ? [summary] : [])]);
      finish(args.check && differing.length > 0 ? 1 : 0);
    },
  );

/** Returns what was done. */
async function write(root: string, task: Task, starter: string): Promise<string> {
  const outcome = await replaceWork(workFileOf(root, task), starter);
  if ('problem' in outcome)
    throw new UsageError(`${relative(root, task.submission)} was not written. ${outcome.problem}`);
  return outcome.backup === null ? 'written' : `written; the old file is in ${relative(root, outcome.backup)}`;
}
