/** The mistakes that an interview question is about. */
export interface MistakeLinks {
  /** The ids in its `<!-- mistakes: … -->` comment. Diagnosing one of them brings the question forward. */
  readonly mistakes: readonly string[];
  /** If it lists a shared mistake: the tasks that have a subtrack, concept or topic in common with its lesson. */
  readonly relatedTasks?: readonly string[];
}

/** Starts the id of a mistake that any task can have. */
const SHARED_MISTAKE_PREFIX = 'G-';

/** Whether the question explains a mistake made in this task. A Paxos card doesn't explain a shared mistake in Raft code. */
export function explainsMistake({ mistakes, relatedTasks }: MistakeLinks, mistake: string, task: string): boolean {
  return mistakes.includes(mistake) && (!isSharedMistake(mistake) || (relatedTasks?.includes(task) ?? true));
}

export function isSharedMistake(id: string): boolean {
  return id.startsWith(SHARED_MISTAKE_PREFIX);
}
