import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { loadStarter } from '../../../authoring/starter-of.ts';
import { backUp } from '../../../progress/backup.ts';
import { UsageError } from '../../../support/usage-error.ts';
import { resolveTasksOrEverything } from '../../actions/resolve-tasks.ts';
import { devTasksArgument } from '../../options.ts';
import type { AddCommand } from '../../session.ts';
import { solutionFolder } from '../../../workbook/task-folders.ts';

/** `grade dev starters`: generates the stub files that learners fill in. */
export const addDevStarters: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'starters [tasks..]',
    'Regenerate the starters from the contracts, and back up the files that they replace',
    (command) =>
      command
        .positional('tasks', devTasksArgument)
        .option('check', { type: 'boolean', default: false, describe: 'Write nothing; fail if a starter differs' })
        .example([
          ['$0 dev starters task-03', 'Regenerate one starter'],
          ['$0 dev starters --check', 'Check that all starters are up to date'],
        ]),
    async (args) => {
      const tasks = await resolveTasksOrEverything(session, args.tasks.map(String));
      const differing: string[] = [];
      for (const task of tasks) {
        const starter = await loadStarter(session.root, task);
        if (starter === null) throw new UsageError(`${solutionFolder(task.id)} has no reference. Write it first.`);
        const file = join(task.folder, task.manifest.file);
        if (starter === (await readFile(file, 'utf8').catch(() => ''))) continue;
        differing.push(
          `${relative(session.root, file)}: ${args.check ? 'out of date' : await write(session.root, task.id, file, starter)}`,
        );
      }
      const summary = `${tasks.length - differing.length} of ${tasks.length} starters are up to date.`;
      session.terminal.print([...differing, ...(differing.length === 0 || args.check ? [summary] : [])]);
      finish(args.check && differing.length > 0 ? 1 : 0);
    },
  );

/** The file may hold somebody's solution, so it is backed up first. Returns what was done. */
async function write(root: string, task: string, file: string, starter: string): Promise<string> {
  const backup = existsSync(file) ? await backUp(root, task, file, await readFile(file)) : null;
  await writeFile(file, starter);
  return backup === null ? 'written' : `written; the old file is in ${relative(root, backup)}`;
}
