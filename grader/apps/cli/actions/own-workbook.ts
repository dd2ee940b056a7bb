import { realpathSync } from 'node:fs';
import {
  findEnclosingWorkbook,
  ignoresEnclosingWorkbook,
  installCommand,
  isInstalledPackage,
  editionLacksCommand,
} from '../../../bin/locate.js';
import { UsageError } from '../../../base/usage-error.ts';
import { commands, isCommand } from '../command-table.ts';
import type { Environment } from '../command-context.ts';

/** Throws unless this grader is the right one for the command and the working directory. */
export function requireMatchingWorkbook(environment: Environment, argv: readonly string[]): void {
  const { root, cwd, terminal } = environment;
  if (ignoresEnclosingWorkbook(argv)) return;
  if (!isInstalledPackage(root)) return rejectOtherWorkbook(environment);
  if (argv.some((word) => ['--help', '-h', '--version'].includes(word))) return;
  const current = findEnclosingWorkbook(cwd);
  if (current === null) return requirePackageCommand(cwd, argv);
  if (!editionLacksCommand(argv, current))
    throw new UsageError(
      `This command would run the grader in ${current} without a sandbox. If you trust that copy, use \`npx grade\` there.`,
    );
  terminal.note(`Using the tasks and tests of the installed package, not those in ${current}.`);
}

/** Throws unless an installed package runs the command outside a workbook. */
function requirePackageCommand(cwd: string, argv: readonly string[]): void {
  const [command = ''] = argv;
  if (isCommand(command) ? commands[command].runsInPackage : argv.includes('--reference')) return;
  throw new UsageError(
    command === 'dev'
      ? "`grade dev` works on the sources of tasks, so it needs a clone of the workbook's repository. To check the installed references, run: npx grade all --reference"
      : `${cwd} is not in a workbook. Go to your workbook's folder, or create one with \`npx grade init my-book\`.`,
  );
}

/**
 * Throws if the working directory belongs to another workbook. npm searches parent folders for commands, so in a nested
 * workbook that isn't installed yet, `npx grade` would grade the outer workbook's files.
 */
export function rejectOtherWorkbook({ root, cwd }: Pick<Environment, 'root' | 'cwd'>): void {
  const current = findEnclosingWorkbook(cwd);
  // The native realpath normalizes case, such as `c:` and `C:` on Windows.
  if (current === null || realpathSync.native(current) === realpathSync.native(root)) return;
  throw new UsageError(
    `You are in the workbook ${current}, but this grader belongs to ${root} and would grade the files there. Run \`${installCommand(current)}\` in ${current} first, to install its own grader.`,
  );
}
