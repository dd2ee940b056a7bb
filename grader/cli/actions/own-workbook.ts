import { realpathSync } from 'node:fs';
import { findEnclosingWorkbook, installCommand, isInstalledPackage } from '../../bin/locate.js';
import { UsageError } from '../../support/usage-error.ts';
import type { Environment } from '../session.ts';

type Folders = Pick<Environment, 'root' | 'cwd'>;

/** Throws if the command needs a workbook, but the grader is an installed package. */
export function requireWorkbook({ root, cwd }: Folders, argv: readonly string[]): void {
  const needsNone = argv[0] === 'site' || argv.some((word) => ['--help', '-h', '--version'].includes(word));
  if (needsNone || !isInstalledPackage(root)) return;
  const current = findEnclosingWorkbook(cwd);
  throw new UsageError(
    current === null
      ? `${cwd} is not in a workbook. Go to your workbook's folder, or create one with \`npx grade init my-book\`.`
      : `This command would run the grader in ${current} without a sandbox. If you trust that copy, use \`npx grade\` there.`,
  );
}

/**
 * Throws if the working directory belongs to another workbook. npm searches parent folders for commands, so in a nested
 * workbook that isn't installed yet, `npx grade` would grade the outer workbook's files.
 */
export function rejectOtherWorkbook({ root, cwd }: Folders): void {
  const current = findEnclosingWorkbook(cwd);
  // The native realpath normalizes case, such as `c:` and `C:` on Windows.
  if (current === null || realpathSync.native(current) === realpathSync.native(root)) return;
  throw new UsageError(
    `You are in the workbook ${current}, but this grader belongs to ${root} and would grade the files there. Run \`${installCommand(current)}\` in ${current} first, to install its own grader.`,
  );
}
