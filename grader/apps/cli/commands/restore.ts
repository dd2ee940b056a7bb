import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { listBackups } from '../../../learning/progress/backup.ts';
import type { BackupReason } from '../../../learning/progress/backup-name.ts';
import { readContents } from '../../../learning/progress/file-contents.ts';
import { isWork, keepWork, listKeptWork, type KeptWork } from '../../../learning/progress/kept-work.ts';
import { replaceWork } from '../../../learning/progress/replace-work.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import type { Task } from '../../../grading/results/model.ts';
import { plural } from '../../../base/text/grammar.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import { IncompleteWorkbookError } from '../../../grading/workbook/missing-folders.ts';
import { referencesIn } from '../../../grading/workbook/solutions.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { suchAs } from '../actions/edition-examples.ts';
import { findTasksWithLostWork, workFileOf } from '../actions/work-backups.ts';
import { resolveTasks } from '../actions/resolve-tasks.ts';
import { tasksArgument } from '../options.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { printMessage } from '../terminal/print-message.ts';
import { shownPath } from '../terminal/shown-path.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'restore [tasks..]',
    'Get back your code after it was overwritten, deleted or reset',
    (command) =>
      command
        .positional('tasks', { ...tasksArgument, defaultDescription: 'those whose code was lost' })
        .option('list', { type: 'boolean', describe: "List a task's backups, newest first" })
        .option('backup', {
          type: 'number',
          requiresArg: true,
          describe: 'Restore the backup with this number, after backing up your file',
        })
        .conflicts('list', 'backup')
        .epilogue(
          'If the file has code of yours, this command only lists the backups, and --backup chooses one. The ' +
            'grader offers lost code back until you restore it, edit the file or reset the task.',
        )
        .example([
          ['$0 restore', 'Get back every file that an update or git has replaced with its starter'],
          ['$0 restore task-03', 'Undo a reset'],
          ['$0 restore task-03 --backup 7', 'Go back to an earlier version'],
        ]),
    async ({ tasks: words, list, backup }) => {
      const named = words.length === 0 ? null : await resolveTasks(context, words.map(String));
      if (!named) await requireBackedUpFolders(context.root);
      const [task, ...more] = named ?? [];
      if (task && more.length === 0) return finish(await restoreTask(context, task, list === true, backup));
      if (list || backup !== undefined)
        throw new UsageError(`Name one task${await suchAs(context, 'npx grade restore task-03 --list')}.`);
      finish(await restoreTasks(context, named ?? (await findTasksWithLostWork(context))));
    },
  );

/** Throws if a task of the full workbook has backups, but no folder to restore them to. */
async function requireBackedUpFolders(root: string): Promise<void> {
  if (hasArchive(root)) return;
  const missing: string[] = [];
  for (const id of referencesIn(root).keys())
    if (!existsSync(join(root, taskFolder(id))) && (await listBackups(root, id)).length > 0)
      missing.push(taskFolder(id));
  if (missing.length > 0) throw new IncompleteWorkbookError(missing);
}

/** Restores the latest work of those tasks whose file has none. */
async function restoreTasks(context: CommandContext, tasks: readonly Task[]): Promise<ExitCode> {
  const codes: ExitCode[] = [];
  for (const task of tasks) {
    const file = workFileOf(context.root, task);
    const [latest] = await listKeptWork(file);
    if (latest && !(await isWork(file, await readContents(task.submission))))
      codes.push(await restore(context, task, latest));
  }
  if (codes.length === 0) {
    const example = await suchAs(context, 'npx grade restore task-03');
    printMessage(context, `No lost code was found. For an earlier version, name one task${example}.`);
  }
  return codes.find((code) => code !== exitCodes.passed) ?? exitCodes.passed;
}

/** Replaces a file that has work only with a backup that the learner has chosen. */
async function restoreTask(
  context: CommandContext,
  task: Task,
  wantsList: boolean,
  number?: number,
): Promise<ExitCode> {
  const file = workFileOf(context.root, task);
  const [backups, current] = await Promise.all([listKeptWork(file), readContents(task.submission)]);
  const id = shortId(task.id);
  if (backups.length === 0) {
    printMessage(context, `${id} has no backup. One is made whenever you grade or reset your code.`);
    return wantsList ? exitCodes.passed : exitCodes.failed;
  }
  if (wantsList || (number === undefined && (await isWork(file, current)))) {
    if (!wantsList)
      printMessage(context, `${shownPath(context, task.submission)} has your code, so it was not changed.`);
    context.terminal.print([
      ...backups
        .filter((backup, i) => i === backups.findIndex(({ bytes }) => bytes.equals(backup.bytes)))
        .map((backup) => backupLine(context, backup, current)),
      `To restore one: npx grade restore ${id} --backup <number>`,
    ]);
    return wantsList ? exitCodes.passed : exitCodes.failed;
  }
  const chosen = backups.find((backup) => number === undefined || backup.number === number);
  if (!chosen) throw new UsageError(`${id} has no such backup. To list them: npx grade restore ${id} --list`);
  return restore(context, task, chosen);
}

function backupLine(context: CommandContext, { number, reason, path, bytes }: KeptWork, current: Buffer): string {
  const label = bytes.equals(current) ? 'current' : describeReason(reason);
  return `${String(number).padStart(4)}  ${label.padEnd(11)}  ${escapeText(shownPath(context, path))}`;
}

function describeReason(reason: BackupReason): string {
  if (reason.kind !== 'recent') return reason.kind;
  return reason.points === null ? 'ungraded' : plural(reason.points, 'point');
}

async function restore(context: CommandContext, task: Task, { bytes, number }: KeptWork): Promise<ExitCode> {
  const file = workFileOf(context.root, task);
  const name = shownPath(context, task.submission);
  const outcome = await replaceWork(file, bytes);
  if ('problem' in outcome) {
    printMessage(context, `${name} was not restored. ${outcome.problem}`);
    return exitCodes.failed;
  }
  // Makes it the latest work, in case the file is overwritten before its next grading. It has a backup either way.
  await keepWork(file, bytes).catch(() => undefined);
  const previous =
    outcome.backup === null ? '' : ` The previous file is saved as ${shownPath(context, outcome.backup)}.`;
  printMessage(context, `${name} was restored from backup ${number}.${previous}`);
  context.terminal.print([`To update your points: npx grade ${shortId(task.id)}`]);
  return exitCodes.passed;
}
