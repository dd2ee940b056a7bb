import type { Results, Task, TaskResult } from '../../../grading/results/model.ts';
import { maxPointsOf } from '../../../grading/results/points.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { findMissingTasks, type MissingTask } from '../marking/missing-tasks.ts';
import type { StoredSubmission } from '../storage/stored.ts';

const EXPLANATIONS: Readonly<Record<MissingTask['cause'], string>> = {
  absent: 'no file was handed in',
  late: 'the file came too late, and was not graded',
  unclear: 'no file was graded',
};

/** A sentence for each task without a result. */
export function missingTaskNotes(submission: StoredSubmission, countedTasks: readonly Task[]): readonly string[] {
  return findMissingTasks(submission, countedTasks).map(describeMissingTask);
}

/** Converts a submission to the form that report formats accept. A missing task has 0 of its points. */
export function toRunResults(submission: StoredSubmission, countedTasks: readonly Task[]): Results {
  const results = submission.tasks.map(({ result }) => result);
  const order = (result: TaskResult): number => countedTasks.findIndex(({ id }) => id === result.task);
  for (const missing of findMissingTasks(submission, countedTasks).map(toTaskResult)) {
    const next = results.findIndex((result) => order(result) > order(missing));
    results.splice(next < 0 ? results.length : next, 0, missing);
  }
  return { tasks: results };
}

function describeMissingTask({ task, cause }: MissingTask): string {
  return `${shortId(task.id)}: ${EXPLANATIONS[cause]}.`;
}

function toTaskResult(missing: MissingTask): TaskResult {
  const { id, manifest } = missing.task;
  return {
    task: id,
    title: manifest.title,
    file: `${taskFolder(id)}/${manifest.file}`,
    problem: { kind: 'missing', message: describeMissingTask(missing) },
    tests: manifest.tests.map((test) => ({ ...test, verdict: 'not-run', runs: 0, events: 0 })),
    points: 0,
    maxPoints: maxPointsOf([missing.task]),
  };
}
