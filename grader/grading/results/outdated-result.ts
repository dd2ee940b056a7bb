import type { Task, TaskResult, TaskManifest } from './model.ts';

/** Returns the task's tests that are missing from the result, or have different points there. */
export function testsAddedSince({ tests }: TaskResult, { manifest }: Task): TaskManifest['tests'] {
  return manifest.tests.filter(({ name, points }) => !tests.some((one) => one.name === name && one.points === points));
}

/** Whether the task has gained, lost or reweighted a test since the result was graded. */
export function predatesTests(result: TaskResult, task: Task): boolean {
  if (result.problem) return false;
  return result.tests.length !== task.manifest.tests.length || testsAddedSince(result, task).length > 0;
}
