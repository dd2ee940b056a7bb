import type { Task } from '../../results/model.ts';
import { loadArchive } from '../../workbook/archive.ts';

/** Whether a learner may see parts of an unsolved task's reference: not if the course withholds tests or walkthroughs. */
export function allowsReveal(root: string, task: Task): boolean {
  return !loadArchive(root)?.omitsWalkthroughs && task.manifest.withheldPoints === undefined;
}
