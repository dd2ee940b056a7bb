import { withDiagrams } from '../../../../learning/report/diagram/with-diagrams.ts';
import type { RunResult, TaskResult } from '../../../../grading/results/model.ts';
import { createRunner } from '../../../../grading/runner/runner.ts';
import { loadBook } from '../assets.ts';
import { taskOf, WORKBOOK_ROOT, type Sources } from '../book.ts';
import { abandonOtherSources } from '../grading/compiler-client.ts';
import { openGrader, loadWorkerBackend, type TaskGrader } from '../grading/task-grader.ts';
import { diagnoseRun } from '../language/client.ts';

/** Grades the test server's submissions and posts the results, without browser automation. The compilers load only once. */

interface Submission {
  readonly task: string;
  readonly sources: Sources;
  readonly seeds?: number;
}

const book = await loadBook();
const graders: Record<string, TaskGrader> = {};

/** Unlike a page's grader, this starts no workers for a next run. */
async function gradeOnce(id: string, sources: Sources, seeds: number): Promise<RunResult> {
  const task = taskOf(book, id);
  const options = { seeds, firstSeed: 1, explainsOneStep: true as const };
  abandonOtherSources(sources);
  const { promise: refused, reject: onMissingFeature } = Promise.withResolvers<never>();
  const backend = await loadWorkerBackend({ book, task, options, currentSources: () => sources, onMissingFeature });
  const runner = createRunner({ root: WORKBOOK_ROOT, tasks: [task], options }, backend);
  const stop = new AbortController();
  try {
    return await Promise.race([refused, runner.grade({ signal: stop.signal })]);
  } finally {
    stop.abort();
    await runner.close();
  }
}

async function grade({ task, sources, seeds }: Submission): Promise<TaskResult> {
  const run = await (seeds === undefined
    ? (graders[task] ??= openGrader(book, task)).grade({ sources })
    : gradeOnce(task, sources, seeds));
  const [result] = (await diagnoseRun(run, sources[task] ?? '')).tasks;
  if (!result || run.graderError !== undefined) throw new Error(run.graderError);
  return withDiagrams(result);
}

for (;;) {
  const submission = (await (await fetch('/submission')).json()) as Submission;
  const result = await grade(submission).catch((error: unknown) => ({ error: String(error) }));
  await fetch('/result', { method: 'POST', body: JSON.stringify(result) });
}
