import { withDiagrams } from '../../../report/diagram/with-diagrams.ts';
import type { TaskResult } from '../../../results/model.ts';
import { loadBook } from '../assets.ts';
import type { Sources } from '../book.ts';
import { openGrader } from '../grading/task-grader.ts';
import { diagnoseRun } from '../language/client.ts';

/** Grades the test server's next submission, posts the result and reloads. It needs no browser automation. */

interface Submission {
  readonly task: string;
  readonly sources: Sources;
  readonly seeds?: number;
}

async function grade({ task, sources, seeds }: Submission): Promise<TaskResult> {
  const options = seeds === undefined ? undefined : { seeds, firstSeed: 1, explainsOneStep: true as const };
  const run = await openGrader(await loadBook(), task, options).grade({ sources });
  const [result] = (await diagnoseRun(run, sources[task] ?? '')).tasks;
  if (!result || run.graderError !== undefined) throw new Error(run.graderError);
  return withDiagrams(result);
}

const submission = (await (await fetch('/submission')).json()) as Submission;
const result = await grade(submission).catch((error: unknown) => ({ error: String(error) }));
await fetch('/result', { method: 'POST', body: JSON.stringify(result) });
location.reload();
