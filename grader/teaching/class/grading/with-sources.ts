import type { LoadProblem, Task } from '../../../grading/results/model.ts';
import { missingFileProblem } from '../../../grading/runner/source/read-source.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';

/** Attaches the submitted source (`handedIn`) to the task and to the earlier tasks that it builds on (`own`). */
export function withSources(task: Task, source: string, sourceOf: (task: string) => string | undefined): Task {
  const handIn = (one: Task, text: string | LoadProblem): Task => ({ ...one, handedIn: { source: text, ignored: [] } });
  const own = task.own?.map((one) =>
    handIn(
      one,
      sourceOf(one.id) ?? missingFileProblem(`${taskFolder(one.id)}/${one.manifest.file}`, 'was not submitted'),
    ),
  );
  return { ...handIn(task, source), ...(own && { own }) };
}
