import { loadCatalogue, type Catalogue } from '../../grading/diagnosis/load-mistakes.ts';
import type { Discovery, Progress, TaskResult } from '../../grading/results/model.ts';
import { findChangedTasks } from '../progress/changed-files.ts';
import { readProgress } from '../progress/progress.ts';
import { readLastResults } from '../progress/last-run.ts';
import { readComparisons, type Comparison } from './comparison.ts';
import { readGlossary, type GlossaryEntry } from './glossary.ts';
import { readLesson } from './read-lesson.ts';
import { readAllQuestions, type Question } from './questions.ts';
import { readHistory } from './history-store.ts';
import type { StudyHistory } from './history.ts';

/** A workbook's tasks and study material, and the learner's progress. */
export interface Workbook extends Discovery, Catalogue, StudyHistory {
  readonly progress: Progress;
  /** Ids of the tasks whose file has changed since it was graded. */
  readonly changed: readonly string[];
  readonly lastResults: readonly TaskResult[];
  /** Each task's lesson as Markdown, by its id. */
  readonly lessons: ReadonlyMap<string, string>;
  readonly questions: readonly Question[];
  readonly comparisons: readonly Comparison[];
  readonly glossary: readonly GlossaryEntry[];
}

export const emptyWorkbook: Workbook = {
  tasks: [],
  broken: [],
  progress: {},
  changed: [],
  lastResults: [],
  practice: {},
  reviewOf: () => undefined,
  lessons: new Map(),
  questions: [],
  comparisons: [],
  glossary: [],
  mistakes: [],
  checklist: [],
};

/** Reads the workbook, omitting content that fails to load. `grade dev check` reports such problems to authors. */
export async function readWorkbook(root: string, { tasks, broken }: Discovery): Promise<Workbook> {
  const progress = await readProgress(root);
  const [changed, lastResults, history, questions, comparisons, glossary, catalogue] = await Promise.all([
    findChangedTasks(root, tasks, progress),
    readLastResults(root, tasks),
    readHistory(root),
    readAllQuestions(root, tasks),
    readComparisons(root),
    readGlossary(root),
    loadCatalogue(root).catch(() => ({ mistakes: [], checklist: [] })),
  ]);
  return {
    tasks,
    broken,
    progress,
    changed,
    lastResults,
    practice: history.practice,
    reviewOf: history.reviewOf,
    lessons: new Map(tasks.map((task) => [task.id, readLesson(task)])),
    questions,
    comparisons,
    glossary,
    ...catalogue,
  };
}
