import { withPublicTests, type HandoutOptions } from '../../../../teaching/handout/hand-out.ts';
import { createStatementAdapter } from '../../../../teaching/handout/learners-pages.ts';
import { loadHandout } from '../../../../teaching/handout/load-hand-out.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { maxPointsOf } from '../../../../grading/results/total-points.ts';
import { requireCurrentCode } from './require-current-code.ts';
import type { SiteSource } from './site-source.ts';

/** The site of a full workbook, with the tests, solutions and walkthroughs that a hand-out with these options would have. */
export function sourceOfWorkbook(
  root: string,
  allTasks: readonly Task[],
  { publicOnly, solutions, walkthroughs = true }: HandoutOptions,
): SiteSource {
  const tasks = publicOnly ? allTasks.map(withPublicTests) : allTasks;
  const editLesson = (taskId: string, text: string): string => {
    const pointsIn = (list: readonly Task[]): number => maxPointsOf(list.filter(({ id }) => id === taskId));
    return createStatementAdapter({ points: pointsIn(tasks), allPoints: pointsIn(allTasks) })(text);
  };
  // A course that withholds tests or walkthroughs would not want to give the answers away.
  const allowsReveal = solutions && walkthroughs && !publicOnly;
  return {
    root,
    workbook: root,
    tasks,
    hasSolutions: solutions,
    allowsReveal,
    omitsWalkthroughs: !walkthroughs,
    omitsFuzzTargets: publicOnly,
    editLesson,
  };
}

/** The site of the hand-out in `folder`. Throws a `UsageError` if there is none, or if it can't be used. */
export async function sourceOfHandout(root: string, folder: string): Promise<SiteSource> {
  const { archive, tasks } = await loadHandout(folder);
  await requireCurrentCode(folder, archive);
  const { designs = {}, omitsWalkthroughs = false } = archive;
  return { root, workbook: folder, tasks, hasSolutions: Object.keys(designs).length > 0, omitsWalkthroughs };
}
