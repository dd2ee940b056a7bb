import type { Question } from '../../../../learning/study/questions.ts';

export const QUESTIONS_ASSET = 'interview.json';

export interface RenderedQuestion extends Omit<Question, 'question' | 'answer'> {
  readonly questionHtml: string;
  /** Its links are relative to the interview page. */
  readonly answerHtml: string;
}

/** A correct solution. */
export interface Design {
  readonly name: string;
  readonly text: string;
}

/** Names the asset that has a task's `Design`s, the reference first. */
export function solutionsAsset(task: string): string {
  return `solutions-${task}.json`;
}

/** Names the asset that has a task's file after each step. It lists nothing if the task or the edition has none. */
export function checkpointsAsset(task: string): string {
  return `solutions-${task}-steps.json`;
}
