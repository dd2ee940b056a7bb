import { loadMistakes, type LoadedMistake } from '../diagnosis/load-mistakes.ts';
import type { Discovery, Progress } from '../results/model.ts';
import { findChangedTasks } from '../progress/changed-files.ts';
import { readProgress } from '../progress/progress.ts';
import { nextTask, taskStatuses } from '../progress/task-status.ts';
import { readComparisons, type Comparison } from './comparison.ts';
import { readGlossary, type GlossaryEntry } from './glossary.ts';
import { readTaskGoal } from './goal.ts';
import { readAllQuestions, type Question } from './questions.ts';
import { readHistory } from './read-history.ts';
import { describeWeakestTopics } from './weakest-topics.ts';

/** A workbook's tasks and study material, and the learner's progress. */
export interface Workbook extends Discovery {
  readonly progress: Progress;
  /** Ids of the tasks whose file has changed since it was graded. */
  readonly changed: readonly string[];
  /** The goal of the next task, as Markdown; empty when all tasks are done. */
  readonly goal: string;
  readonly questions: readonly Question[];
  readonly comparisons: readonly Comparison[];
  readonly glossary: readonly GlossaryEntry[];
  readonly mistakes: readonly LoadedMistake[];
  /** A sentence, or null if no topic is weak. */
  readonly weakestTopics: string | null;
}

export const emptyWorkbook: Workbook = {
  tasks: [],
  broken: [],
  progress: {},
  changed: [],
  goal: '',
  questions: [],
  comparisons: [],
  glossary: [],
  mistakes: [],
  weakestTopics: null,
};

/** Reads the workbook, omitting content that fails to load. `grade dev check` reports such problems to authors. */
export async function readWorkbook(root: string, { tasks, broken }: Discovery): Promise<Workbook> {
  const progress = await readProgress(root);
  const next = nextTask(taskStatuses(tasks, progress));
  const [changed, goal, questions, comparisons, glossary, mistakes] = await Promise.all([
    findChangedTasks(root, tasks, progress),
    next ? readTaskGoal(next.task) : '',
    readAllQuestions(root, tasks),
    readComparisons(root),
    readGlossary(root),
    loadMistakes(root).catch(() => []),
  ]);
  const weakestTopics = describeWeakestTopics(questions, await readHistory(root));
  return { tasks, broken, progress, changed, goal, questions, comparisons, glossary, mistakes, weakestTopics };
}
