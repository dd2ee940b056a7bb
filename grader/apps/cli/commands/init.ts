import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { installCommand } from '../../../bin/locate.js';
import { installStarters } from '../../../learning/progress/install-starters.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { resolveTasksOrEverything } from '../actions/resolve-tasks.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'init [folder]',
    'Create a workbook that is ready to grade',
    (command) =>
      command
        .positional('folder', { type: 'string', describe: 'A new or empty folder' })
        .option('install', {
          type: 'boolean',
          default: true,
          describe: "Install the workbook's packages with npm; --no-install skips this",
        })
        .example([['$0 init my-book', 'Create a workbook in the folder my-book']]),
    async ({ folder, install }) => {
      if (!folder) throw new UsageError('Name a folder for the workbook, such as `npx grade init my-book`.');
      const { cwd, terminal } = context;
      const target = resolve(cwd, folder);
      await writeWorkbook(context, target);
      const command = installCommand(target);
      if (install) terminal.note(`Installing packages with \`${command}\`.`);
      const isInstalled = install && runNpm(command, target);
      const hasFailed = install && !isInstalled;
      if (hasFailed) terminal.note(`\`${command}\` failed. Fix the problem above, then run it again in ${folder}.`);
      const steps = [
        ...(target === cwd ? [] : [`cd ${/^[\w./-]+$/.test(folder) ? folder : `"${folder}"`}`]),
        ...(isInstalled ? [] : [command]),
        'npx grade task-01',
      ];
      terminal.print(['', `Your workbook is in ${target}. To start:`, '', ...steps.map((step) => `  ${step}`)]);
      finish(hasFailed ? exitCodes.graderError : exitCodes.passed);
    },
  );

/** Writes the learners' edition with all tests, solutions and starters. */
async function writeWorkbook(context: CommandContext, target: string): Promise<void> {
  // Imported on demand, because it loads the compiler.
  const { buildHandout } = await import('../../../teaching/handout/hand-out.ts');
  const { folderAt, isOccupied } = await import('../../../teaching/handout/destination.ts');
  const { packEdition } = await import('../../../teaching/handout/edition.ts');
  if (await isOccupied(target))
    throw new UsageError(
      `${target} already exists and is not an empty folder. Nothing was written. Choose another name.`,
    );
  const tasks = await resolveTasksOrEverything(context);
  try {
    const edition = await buildHandout(context.root, tasks, { publicOnly: false, solutions: true });
    await folderAt(target).replace(packEdition(edition));
    const problem = await installStarters(target);
    if (problem !== null) throw new UsageError(problem);
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new UsageError(`Could not create the workbook in ${target} (${error.message}). Choose another folder.`);
  }
}

/** Uses a shell, because npm is a batch file on Windows. */
function runNpm(command: string, cwd: string): boolean {
  return spawnSync(`${command} --no-audit --no-fund`, { cwd, shell: true, stdio: 'inherit' }).status === 0;
}
