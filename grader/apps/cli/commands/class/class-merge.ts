import { withResultsLock } from './class-lock.ts';
import { parseFormats, tryLoadMistakes, reportClassResults, printNotices } from './class-output.ts';
import type { Session } from '../../session.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import { sortAndTruncate } from '../../../../teaching/class/list-names.ts';
import { resolveMergeFolder, mergeFolders } from '../../../../teaching/class/planning/merge-folders.ts';

/** `grade class merge`: combines the results folders of separately graded shards into one. */
export async function mergeClassResults(
  session: Session,
  folderNames: readonly string[],
  outArgument: string,
  format: string | undefined,
): Promise<ExitCode> {
  const out = await resolveMergeFolder(session, folderNames, outArgument);
  return withResultsLock(session, out, async () => {
    const formats = parseFormats(format);
    const { settings, replaced } = await mergeFolders(session, folderNames, { out, outArgument });
    if (replaced.length > 0)
      printNotices(session, [`Check: The parts replace ${sortAndTruncate(replaced).join(', ')} in ${outArgument}.`]);
    const { tasks } = await session.loadTasks();
    await reportClassResults(session, { out, settings, tasks, mistakes: await tryLoadMistakes(session), formats });
    return exitCodes.passed;
  });
}
