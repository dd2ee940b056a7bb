import { realpath, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { starterOf } from '../../authoring/starter-of.ts';
import { discover } from '../../workbook/discover.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { escapeText } from '../../support/escape.ts';
import { progressBar } from '../../report/terminal/progress-bar.ts';
import { takeOver, takeOverRecords, type TakenOver } from '../../progress/take-over.ts';
import { UsageError } from '../../support/usage-error.ts';
import { say } from '../terminal/say.ts';
import type { AddCommand, Session } from '../session.ts';
import { shownPath } from '../terminal/shown-path.ts';

export const addImport: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'import <folder>',
    'Import your files and points from an older copy of the workbook',
    (command) =>
      command
        .positional('folder', {
          type: 'string',
          demandOption: true,
          describe: 'Folder of the older copy (not modified)',
        })
        .option('yes', {
          type: 'boolean',
          default: false,
          describe: 'Overwrite files that you have edited here, after backing them up to .grade/backup',
        })
        .example([
          ['$0 import ../the-consensus-old', 'Import your work into a newly unpacked version'],
          ['$0 import ../the-consensus-old --yes', 'Also replace files that you have edited here'],
        ]),
    async (args) => finish(await importFrom(session, args.folder, args.yes)),
  );

async function importFrom(session: Session, folder: string, insist: boolean): Promise<ExitCode> {
  const { root, cwd } = session;
  const old = resolve(cwd, folder);
  if ((await realpath(old).catch(() => old)) === (await realpath(root)))
    throw new UsageError(`${folder} is this workbook itself. Name the folder of the older copy.`);
  if ((await stat(old).catch(() => null))?.isFile())
    throw new UsageError(`${folder} is a file. Unpack it first, and pass the extracted folder.`);
  const [here, there] = await Promise.all([session.loadTasks(), discover(old)]);
  if (there.tasks.length + there.broken.length === 0)
    throw new UsageError(`${folder} isn't a copy of the workbook: it has no tasks/task-…/task.json.`);
  let code: ExitCode = exitCodes.passed;
  let taken = 0;
  for (const [done, before] of there.tasks.entries()) {
    session.terminal.status(`${progressBar(done, there.tasks.length)}  ${escapeText(before.id)}`);
    const task = here.tasks.find(({ id }) => id === before.id);
    const from = before.submission;
    if (!task) {
      say(session, `${from.replaceAll('\\', '/')} was skipped: this workbook has no ${before.id}.`);
      continue;
    }
    const [starter, oldStarter] = await Promise.all([starterOf(root, task), starterOf(old, before)]);
    const outcome = await takeOver({ root, task, starter, from, oldStarter, insist });
    if (outcome.kind === 'taken') taken += 1;
    if (outcome.kind === 'problem' || outcome.kind === 'kept') code = exitCodes.failed;
    const sentence = sentenceOf(session, task.submission, outcome);
    if (sentence !== null) say(session, sentence);
    for (const copy of before.copies ?? [])
      say(session, `${copy} was skipped: only the file in the folder ${before.id} is imported.`);
  }
  for (const { id } of there.broken)
    say(session, `The old task.json of ${id} can’t be read. Copy your file for that task manually.`);
  await takeOverRecords(root, old, here.tasks);
  say(
    session,
    taken === 0
      ? 'Your points were imported, but no files.'
      : 'Your points were imported too. Grade again, because there may be new tests: npx grade all',
  );
  return code;
}

function sentenceOf(session: Session, file: string, outcome: TakenOver): string | null {
  const name = shownPath(session, file);
  switch (outcome.kind) {
    case 'nothing-new':
      return null;
    case 'taken':
      return `${name} was imported.${outcome.backup === null ? '' : ` The previous file is saved as ${shownPath(session, outcome.backup)}.`}`;
    case 'kept':
      return `${name} was skipped, because you have edited it here. Use --yes to overwrite it; a copy is saved in .grade/backup.`;
    case 'problem':
      return `${name} could not be imported: ${outcome.why}`;
  }
}
