import { checkpointSources } from '../../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import type { StepSolution } from '../../../learning/report/terminal/study/solution-lines.ts';
import type { Task } from '../../../grading/results/model.ts';
import { hunksOf, lineDiff } from '../../../base/text/line-diff.ts';
import { UsageError, requireInteger } from '../../../base/usage-error.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';

/** Returns what one step changes in the reference. Throws a `UsageError` if that is not available. */
export async function stepSolution(root: string, task: Task, requested: number): Promise<StepSolution> {
  const { title, checkpoints, steps = [] } = task.manifest;
  const name = shortId(task.id);
  const sources = await checkpointSources(root, task);
  if (sources.length === 0)
    throw new UsageError(
      `${checkpoints && hasArchive(root) ? `Your course did not include the steps' solutions of ${name}` : `${name} has no solutions for single steps`}. For a hint: npx grade hint ${name}`,
    );
  const step = requireInteger('--step', requested, 1, steps.length);
  const differences = hunksOf(lineDiff(sources[step - 1] ?? '', sources[step] ?? ''));
  return { task: name, title, step, stepTitle: steps[step - 1]?.title ?? '', differences };
}
