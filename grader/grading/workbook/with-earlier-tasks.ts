import type { Task } from '../results/model.ts';

/** Resolves the manifest's `own`: the earlier tasks whose learner solutions this task's tests also run. */
export function withEarlierTasks(task: Task, tasks: readonly Task[]): Task {
  const { own } = task.manifest;
  return own ? { ...task, own: tasks.filter(({ id }) => own.includes(id)) } : task;
}
