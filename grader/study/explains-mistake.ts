import type { Question } from './questions.ts';

/** Starts the id of a mistake that any task can have. */
const SHARED_MISTAKE_PREFIX = 'G-';

/** Whether the question explains a mistake made in this task. A Paxos card doesn't explain a shared mistake in Raft code. */
export function explainsMistake({ mistakes, relatedTasks }: Question, mistake: string, task: string): boolean {
  return mistakes.includes(mistake) && (!isSharedMistake(mistake) || (relatedTasks?.includes(task) ?? true));
}

export function isSharedMistake(id: string): boolean {
  return id.startsWith(SHARED_MISTAKE_PREFIX);
}
