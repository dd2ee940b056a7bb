import { inlineText } from '../../support/inline-text.ts';
import { designsIn, REFERENCE } from '../../workbook/designs-in.ts';
import type { Question } from '../../study/questions.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { NextView } from './next-view.ts';

const QUESTIONS = 2;

/** What there is to enjoy once a task is solved. */
export interface SolvedView {
  /** Names of other designs that are right; none where the edition has none to show. */
  readonly designs: string;
  readonly solution: string;
  /** What interviewers ask about it, as Markdown, and the command that drills it. */
  readonly questions: readonly string[];
  readonly interview: string;
}

export function solvedView(root: string, task: string, questions: readonly Question[]): SolvedView {
  const designs = [...(designsIn(root, task)?.keys() ?? [])].filter((name) => name !== REFERENCE);
  return {
    designs: designs.join(', '),
    solution: `npx grade solution ${shortId(task)}`,
    questions: questions
      .filter((one) => one.task.id === task)
      .slice(0, QUESTIONS)
      .map(({ question }) => question),
    interview: `npx grade interview ${shortId(task)}`,
  };
}

/** The same for a page, where the next task has its place on the map. */
export function solvedOnPage({ designs, solution, questions, interview }: SolvedView): NextView {
  return {
    sentence: 'Solved. Before you go on:',
    commands: [
      ...(designs === '' ? [] : [{ command: solution, does: `Other designs are right, too: ${designs}.` }]),
      ...(questions.length === 0
        ? []
        : [{ command: interview, does: `Interviewers ask: ${questions.map(inlineText).join(' ')}` }]),
    ],
  };
}
