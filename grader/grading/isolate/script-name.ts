/** Marks a compiled learner file, which implements one part of a node. */
const PREFIX = 'part:';

/** Returns the name of a task's script in stack traces. It reveals no path and can't be confused with other frames. */
export function scriptNameOf(task: string): string {
  return `${PREFIX}${task}`;
}

export function isLearnerScriptName(name: string | null): boolean {
  return name?.startsWith(PREFIX) ?? false;
}
