import { mkdtempDisposable, realpath, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { progressBar } from '../../../learning/report/terminal/layout/progress-bar.ts';
import {
  fileAfterImport,
  importSolution,
  importBackups,
  removeReplacedResults,
  type ImportOutcome,
} from '../../../learning/progress/import-workbook.ts';
import type { CurrentFile } from '../../../learning/progress/merge-progress.ts';
import { importFailingSeeds } from '../../../learning/progress/fuzz-seeds.ts';
import { summarizeImport } from '../../../learning/report/views/import-summary.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { Discovery } from '../../../grading/results/model.ts';
import { offerLostWork, workFileOf } from '../actions/work-backups.ts';
import { printMessage } from '../terminal/print-message.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';
import { importRecords, readRecords } from '../../../learning/study/import-records.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'import <folder>',
    'Import your files and points from an older copy of the workbook or from the site',
    (command) =>
      command
        .positional('folder', {
          type: 'string',
          demandOption: true,
          describe: 'Folder of the older copy, or a download of the site, zipped or unpacked (not modified)',
        })
        .option('yes', {
          type: 'boolean',
          default: false,
          describe: 'Overwrite files that you have edited here, after backing them up to .grade/backup',
        })
        .epilogue(
          "Your best scores, latest reviews and both practice histories are kept. A task's current points are " +
            "those of the file that you end up with. A download's versions become backups. An import is limited " +
            'to 1 MiB per file, and to 20,000 files or 64 MiB in all.',
        )
        .example([
          ['$0 import ../the-consensus-old', 'Import your work into a newly unpacked version'],
          ['$0 import ../the-consensus-old --yes', 'Also replace files that you have edited here'],
          ['$0 import ~/Downloads/the-consensus.zip', 'Continue the work that you began in a browser'],
        ]),
    async (args) => finish(await importFrom(context, args.folder, args.yes)),
  );

async function importFrom(context: CommandContext, folder: string, overwrite: boolean): Promise<ExitCode> {
  const { root, cwd } = context;
  const oldRoot = resolve(cwd, folder);
  if ((await realpath(oldRoot).catch(() => oldRoot)) === (await realpath(root)))
    throw new UsageError(`${folder} is this workbook itself. Name the folder of the older copy.`);
  const isFile = (await stat(oldRoot).catch(() => null))?.isFile() ?? false;
  const { tasks } = await context.loadTasks();
  await using copy = await mkdtempDisposable(join(tmpdir(), 'grade-import-'));
  // Imported on demand because it loads the zip library.
  const { openImport } = await import('../../../learning/import/open-import.ts');
  const source = await openImport({ path: oldRoot, isFile, tasks, scratch: copy.path }).catch((error: unknown) => {
    throw error instanceof UsageError
      ? new UsageError(`${folder} was not imported. ${escapeText(error.message)}`)
      : error;
  });
  if (!source)
    throw new UsageError(
      isFile
        ? `${folder} is a file. Unpack it first, and pass the extracted folder.`
        : `${folder} isn't a copy of the workbook: it has no tasks/task-…/task.json.`,
    );
  for (const id of source.unknownTasks)
    printMessage(context, `${taskFolder(id)} was skipped: this workbook has no ${id}.`);
  for (const path of source.damaged) printMessage(context, `${path} was skipped: it is damaged.`);
  return await importWorkbook(context, source.root, source.discovery, overwrite);
}

async function importWorkbook(
  context: CommandContext,
  oldRoot: string,
  previous: Discovery,
  overwrite: boolean,
): Promise<ExitCode> {
  const { root } = context;
  const current = await context.loadTasks();
  let code: ExitCode = exitCodes.passed;
  const files: Record<string, CurrentFile> = {};
  const oldTasks = [...previous.tasks, ...(previous.withdrawn ?? [])];
  for (const [done, oldTask] of oldTasks.entries()) {
    context.terminal.status(`${progressBar(done, oldTasks.length)}  ${escapeText(oldTask.id)}`);
    const task = current.tasks.find(({ id }) => id === oldTask.id);
    const from = oldTask.submission;
    if (!task) {
      printMessage(context, `${from.replaceAll('\\', '/')} was skipped: this workbook has no ${oldTask.id}.`);
      continue;
    }
    const isOldStarter = workFileOf(oldRoot, oldTask).isStarter;
    const outcome = await importSolution({ file: workFileOf(root, task), from, isOldStarter, force: overwrite });
    files[task.id] = await fileAfterImport(task, outcome);
    if (outcome.kind === 'problem' || outcome.kind === 'kept') code = exitCodes.failed;
    const message = describeOutcome(context, task.submission, outcome);
    if (message !== null) printMessage(context, message);
    for (const copy of oldTask.copies ?? [])
      printMessage(context, `${copy} was skipped: only the file in the folder ${oldTask.id} is imported.`);
  }
  for (const { id } of previous.broken)
    printMessage(context, `The old task.json of ${id} can't be read. Copy your file for that task manually.`);
  const before = await readRecords(root);
  for (const warning of await importRecords(root, oldRoot, files)) printMessage(context, warning);
  const counts = {
    'file': Object.values(files).filter(({ origin }) => origin === 'imported').length,
    'backup': 0,
    'fuzz seed': await importFailingSeeds(root, oldRoot),
  };
  await removeReplacedResults(root, before.progress, files);
  for (const task of current.tasks) counts.backup += await importBackups(workFileOf(root, task), oldRoot);
  printMessage(context, summarizeImport({ counts, before, after: await readRecords(root) }));
  if (counts.file > 0) printMessage(context, 'Grade again, because there may be new tests: npx grade all');
  await offerLostWork(context);
  return code;
}

function describeOutcome(context: CommandContext, file: string, outcome: ImportOutcome): string | null {
  const name = shownPath(context, file);
  switch (outcome.kind) {
    case 'nothing-new':
      return null;
    case 'taken':
      return `${name} was imported.${outcome.backup === null ? '' : ` The previous file is saved as ${shownPath(context, outcome.backup)}.`}`;
    case 'kept':
      return `${name} was skipped, because you have edited it here. Use --yes to overwrite it; a copy is saved in .grade/backup.`;
    case 'problem':
      return `${name} could not be imported: ${outcome.why}`;
  }
}
