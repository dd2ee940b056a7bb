import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../../support/usage-error.ts';

/**
 * Throws if the working directory belongs to another workbook. npm searches parent folders for commands, so in a nested
 * workbook that isn't installed yet, `npx grade` would grade the outer workbook's files.
 */
export function refuseOtherWorkbook({ root, cwd }: { readonly root: string; readonly cwd: string }): void {
  const current = findEnclosingWorkbook(cwd);
  // The native realpath normalizes case, such as `c:` and `C:` on Windows.
  if (current === null || realpathSync.native(current) === realpathSync.native(root)) return;
  throw new UsageError(
    `You are in the workbook ${current}, but this grader belongs to ${root} and would grade the files there. Run \`npm ci\` in ${current} first, to install its own grader.`,
  );
}

function findEnclosingWorkbook(folder: string): string | null {
  if (existsSync(join(folder, 'grader/bin/grade.js')) && existsSync(join(folder, 'tasks'))) return folder;
  return dirname(folder) === folder ? null : findEnclosingWorkbook(dirname(folder));
}
