import { adaptCommands } from '../../../../teaching/handout/adapt-commands.ts';
import { canRun, readEditionContents } from '../../../../teaching/handout/edition-commands.ts';
import { hasFuzzTargets } from '../../../../grading/workbook/fuzz-targets.ts';
import { loadCodeChanges } from '../../../../grading/workbook/load-code-changes.ts';
import type { Puzzle } from '../../../../grading/workbook/puzzle.ts';
import type { SiteSource } from './site-source.ts';

/** Returns a function that removes from a page the commands that need something the site leaves out. */
export async function createCommandFilter(
  { workbook, tasks, hasSolutions, allowsReveal = false, omitsWalkthroughs, omitsFuzzTargets }: SiteSource,
  puzzles: readonly Puzzle[],
): Promise<(markdown: string) => string> {
  const ids = tasks.map(({ id }) => id);
  const edition = await readEditionContents(workbook, tasks, {
    canFuzz: (taskId) => !omitsFuzzTargets && hasFuzzTargets(workbook, taskId),
    puzzles,
    hasCodeChanges: (await loadCodeChanges(workbook, ids)).length > 0,
    hasSolutions,
    hasCheckpoints: hasSolutions && !omitsWalkthroughs,
    allowsReveal,
  });
  return (markdown) => adaptCommands(markdown, (command) => (canRun(command, edition) ? command : null));
}
