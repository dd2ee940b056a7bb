import { loadMistakes, type FiledMistake } from '../diagnosis/load-mistakes.ts';
import type { Discovery, Progress } from '../results/model.ts';
import { readProgress } from '../progress/progress.ts';
import { nextTask, standingsOf } from '../progress/task-standing.ts';
import { readComparisons, type Comparison } from './comparison.ts';
import { readGlossary, type GlossaryEntry } from './glossary.ts';
import { goalOf } from './goal.ts';
import { readQuestions, type Question } from './questions.ts';

/** All that there is to read in a workbook, and how far its learner is. */
export interface Workbook extends Discovery {
  readonly progress: Progress;
  /** What the next task is about, as Markdown; empty when all are done. */
  readonly goal: string;
  readonly questions: readonly Question[];
  readonly comparisons: readonly Comparison[];
  readonly glossary: readonly GlossaryEntry[];
  readonly mistakes: readonly FiledMistake[];
}

export const emptyWorkbook: Workbook = {
  tasks: [],
  broken: [],
  progress: {},
  goal: '',
  questions: [],
  comparisons: [],
  glossary: [],
  mistakes: [],
};

/** What can't be read is left out: whoever edits it hears of that from `grade dev check`. */
export async function readWorkbook(root: string, { tasks, broken }: Discovery): Promise<Workbook> {
  const progress = await readProgress(root);
  const next = nextTask(standingsOf(tasks, progress));
  const [goal, questions, comparisons, glossary, mistakes] = await Promise.all([
    next ? goalOf(next.task) : '',
    readQuestions(tasks),
    readComparisons(root),
    readGlossary(root),
    loadMistakes(root).catch(() => []),
  ]);
  return { tasks, broken, progress, goal, questions, comparisons, glossary, mistakes };
}
