import type { Task, TaskResult } from '../../results/model.ts';
import { inlineText } from '../../support/inline-text.ts';
import { designsIn, REFERENCE } from '../../workbook/designs-in.ts';
import type { Question } from '../../study/questions.ts';
import { hasFuzzTargets } from '../../workbook/fuzz-targets.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { NextView } from './next-view.ts';
import { hasKeyValueNode } from '../../workbook/key-value-node.ts';

const QUESTIONS_SHOWN = 2;

/** Follow-up material for a solved task. */
export interface SolvedView {
  /**
   * Comma-separated names of alternative solutions; empty if this edition has none. `solution` is the command that
   * shows them.
   */
  readonly designs: string;
  readonly solution: string;
  /** Sample interview questions, as Markdown. `interview` is the command that starts the drill. */
  readonly questions: readonly string[];
  readonly interview: string;
  /** The command that fuzzes the task, if it has targets. */
  readonly fuzz?: string;
  /** The command that opens a prompt for the task's store, if it has one. */
  readonly store?: string;
  /** Set if the course has more tests, so that the task must not be called solved. */
  readonly hasWithheldTests?: true;
}

export function solvedView(
  root: string,
  { task, withheldPoints }: TaskResult,
  questions: readonly Question[],
  tasks: readonly Task[],
): SolvedView {
  const designs = [...(designsIn(root, task)?.keys() ?? [])].filter((name) => name !== REFERENCE);
  return {
    designs: designs.join(', '),
    solution: `npx grade solution ${shortId(task)}`,
    questions: questions
      .filter((one) => one.lesson.id === task)
      .slice(0, QUESTIONS_SHOWN)
      .map(({ question }) => question),
    interview: `npx grade interview ${shortId(task)}`,
    ...(hasFuzzTargets(root, task) && { fuzz: `npx grade fuzz ${shortId(task)}` }),
    ...(tasks.some((one) => one.id === task && hasKeyValueNode(one)) && { store: storeCommand(task) }),
    ...(withheldPoints !== undefined && { hasWithheldTests: true }),
  };
}

export function storeCommand(task: string): string {
  return `npx grade cluster ${shortId(task)} --interactive`;
}

/**
 * Converts the follow-up material to commands for the HTML report. The next task is omitted, because the report's task
 * overview shows it.
 */
export function solvedNextView({
  designs,
  solution,
  questions,
  interview,
  fuzz,
  store,
  hasWithheldTests,
}: SolvedView): NextView {
  return {
    sentence: hasWithheldTests ? 'Before you go on:' : 'Solved. Before you go on:',
    commands: [
      ...(store === undefined ? [] : [{ command: store, does: 'Use your store, and kill its servers.' }]),
      ...(fuzz === undefined ? [] : [{ command: fuzz, does: 'Search for bugs that the tests missed.' }]),
      ...(designs === '' ? [] : [{ command: solution, does: `Other correct solutions: ${designs}.` }]),
      ...(questions.length === 0
        ? []
        : [{ command: interview, does: `Interview questions: ${questions.map(inlineText).join(' ')}` }]),
    ],
  };
}
