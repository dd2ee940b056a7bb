import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { inlineText } from '../../../base/markdown/markdown.ts';
import { designsIn } from '../../../grading/workbook/solutions.ts';
import type { Question } from '../../study/questions.ts';
import { hasFuzzTargets } from '../../../grading/workbook/fuzz-targets.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { NextView } from './next-view.ts';
import { hasKeyValueNode } from '../../../grading/workbook/manifest.ts';

/** Follow-up material for a solved task. */
export interface SolvedView {
  /** The number of correct solutions besides the reference; null if this edition has no solutions. */
  readonly otherDesignCount: number | null;
  /** The command that shows them. */
  readonly solution: string;
  /** The task's first interview question as Markdown, if it has one. `interview` is the command that asks them all. */
  readonly question: string | null;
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
  const designs = designsIn(root, task);
  return {
    otherDesignCount: designs && designs.size - 1,
    solution: `npx grade solution ${shortId(task)}`,
    question: questions.find((one) => one.lesson.id === task)?.question ?? null,
    interview: `npx grade interview ${shortId(task)}`,
    ...(hasFuzzTargets(root, task) && { fuzz: `npx grade fuzz ${shortId(task)}` }),
    ...(tasks.some((one) => one.id === task && hasKeyValueNode(one)) && { store: storeCommand(task) }),
    ...(withheldPoints !== undefined && { hasWithheldTests: true }),
  };
}

export function comparisonOffer(otherDesignCount: number): string {
  return `Compare with ${otherDesignCount === 0 ? 'the reference' : `${otherDesignCount + 1} correct solutions`}`;
}

export function storeCommand(task: string): string {
  return `npx grade cluster ${shortId(task)} --interactive`;
}

/**
 * Converts the follow-up material to commands for the HTML report. The next task is omitted, because the report's task
 * overview shows it.
 */
export function solvedNextView({
  otherDesignCount,
  solution,
  question,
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
      ...(otherDesignCount === null ? [] : [{ command: solution, does: `${comparisonOffer(otherDesignCount)}.` }]),
      ...(question === null
        ? []
        : [{ command: interview, does: `Interview questions, such as: ${inlineText(question)}` }]),
    ],
  };
}
