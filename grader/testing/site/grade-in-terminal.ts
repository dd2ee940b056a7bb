import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gradeIn } from '../cli/grade-in.ts';
import { readLastRun } from '../../learning/progress/last-run.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { emptyWorkbook } from '../workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';
import type { Sources } from '../../apps/web/site/book.ts';
import { withoutPlaceInLesson } from '../../learning/study/place-in-lesson.ts';

/** Grades tasks in one command, and returns their stored results. `seeds` is as in `--seeds`. */
export type GradeTasks = (ids: readonly string[], sources: Sources, seeds?: number) => Promise<readonly TaskResult[]>;

/** Grades with the command line, in a copy of the workbook. */
export async function gradeInTerminal(repository: string): Promise<GradeTasks> {
  const book = emptyWorkbook();
  const restoreTasks = (): void => cpSync(join(repository, 'tasks'), join(book.root, 'tasks'), { recursive: true });
  restoreTasks();
  const { tasks } = await discover(book.root);
  const { grade } = gradeIn(book);
  return async (ids, sources, seeds) => {
    restoreTasks();
    rmSync(join(book.root, '.grade'), { recursive: true, force: true });
    for (const { id, submission } of tasks) if (sources[id] !== undefined) writeFileSync(submission, sources[id]);
    const { out, err } = await grade(...ids, '--no-cache', ...(seeds === undefined ? [] : ['--seeds', String(seeds)]));
    return Promise.all(
      ids.map(async (id) => {
        const last = await readLastRun(book.root, id);
        if (!last.result) throw new Error(`No result was stored:\n${out}${err}`);
        const [result] = withoutPlaceInLesson({ tasks: [last.result] }).tasks;
        return JSON.parse(JSON.stringify(result).replaceAll(book.root, '/workbook')) as TaskResult;
      }),
    );
  };
}
