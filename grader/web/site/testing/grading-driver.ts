import { withDiagrams } from '../../../report/diagram/with-diagrams.ts';
import type { TaskResult } from '../../../results/model.ts';
import { loadBook } from '../assets.ts';
import type { Sources } from '../book.ts';
import { openGrader } from '../grading/task-grader.ts';
import { diagnoseRun } from '../language/client.ts';

/** Grades the test server's next submission, posts the result and reloads. It needs no browser automation. */

async function grade(task: string, sources: Sources): Promise<TaskResult> {
  const run = await openGrader(await loadBook(), task).grade({ sources });
  const [result] = (await diagnoseRun(run, sources[task] ?? '')).tasks;
  if (!result || run.graderError !== undefined) throw new Error(run.graderError);
  return withDiagrams(result);
}

const { task, sources } = (await (await fetch('/submission')).json()) as { task: string; sources: Sources };
const result = await grade(task, sources).catch((error: unknown) => ({ error: String(error) }));
await fetch('/result', { method: 'POST', body: JSON.stringify(result) });
location.reload();
