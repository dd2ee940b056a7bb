import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../../support/usage-error.ts';

/**
 * npm looks for a command in all folders above, so in a workbook that isn't installed yet the one around it answers. Its files would be
 * graded then, and not those that somebody sees before them.
 */
export function refuseOtherWorkbook({ root, cwd }: { readonly root: string; readonly cwd: string }): void {
  const here = workbookAround(cwd);
  // Windows takes `c:` and `C:` for one; only the system itself says what it calls a folder.
  if (here === null || realpathSync.native(here) === realpathSync.native(root)) return;
  throw new UsageError(
    `You are in the workbook ${here}, but this grader belongs to ${root} and would grade the files there. Run \`npm ci\` in ${here} first, to install its own grader.`,
  );
}

function workbookAround(folder: string): string | null {
  if (existsSync(join(folder, 'grader/bin/grade.js')) && existsSync(join(folder, 'tasks'))) return folder;
  return dirname(folder) === folder ? null : workbookAround(dirname(folder));
}
