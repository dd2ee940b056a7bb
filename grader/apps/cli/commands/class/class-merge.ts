import { withResultsLock } from './class-lock.ts';
import { parseFormats, tryLoadMistakes, reportClassResults, printNotices } from './class-output.ts';
import type { CommandContext } from '../../command-context.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import { sortAndTruncate } from '../../../../teaching/class/list-names.ts';
import { resolveMergeFolder, mergeFolders } from '../../../../teaching/class/planning/merge-folders.ts';

/** `grade class merge`: combines the results folders of separately graded shards into one. */
export async function mergeClassResults(
  context: CommandContext,
  folderNames: readonly string[],
  outArgument: string,
  format: string | undefined,
): Promise<ExitCode> {
  const out = await resolveMergeFolder(context, folderNames, outArgument);
  return withResultsLock(context, out, async () => {
    const formats = parseFormats(format);
    const { settings, replaced } = await mergeFolders(context, folderNames, { out, outArgument });
    if (replaced.length > 0)
      printNotices(context, [`Check: The parts replace ${sortAndTruncate(replaced).join(', ')} in ${outArgument}.`]);
    const { tasks } = await context.loadTasks();
    await reportClassResults(context, { out, settings, tasks, mistakes: await tryLoadMistakes(context), formats });
    return exitCodes.passed;
  });
}
