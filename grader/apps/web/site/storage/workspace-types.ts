import type { PracticeRecords, QuizOutcome } from '../../../../learning/progress/weak-spots.ts';
import type { Progress, Task, TaskResult } from '../../../../grading/results/model.ts';
import type { Review } from '../../../../learning/study/review.ts';
import type { Sources } from '../book.ts';
import type { Version, Work } from './work.ts';

export type { Version } from './work.ts';

/**
 * The learner's work in this browser. No method throws or rejects. What can't be stored stays in memory, is reported
 * by `problem`, and makes the browser ask before the page is left.
 */
export interface Workspace {
  /** Resolves when `sources` has any newer text that only the database had, or when the database has failed. */
  readonly recovered: Promise<void>;
  /** The edited files. A task without an entry has its starter. */
  readonly sources: () => Sources;
  /** Saves synchronously, and may keep the previous text as a version. Call it on every change in the editor. */
  readonly saveSource: (task: Task, source: string) => void;
  /** Keeps the current text as a version and returns to the starter. Emits a `source` change. */
  readonly resetSource: (task: Task) => void;
  /** Keeps the current text as a version, and replaces it and its points. Emits a `source` change. */
  readonly restoreVersion: (version: Version) => void;
  /** A task's versions, newest first. */
  readonly versions: (taskId: string) => Promise<readonly Version[]>;

  /**
   * Keeps the graded text as a version. If the result is conclusive, also updates `progress` at once and replaces
   * the last result. It may be called again with the diagnosed result, whose mistake is added to `practice`.
   */
  readonly recordGrading: (tasks: readonly Task[], grading: Grading) => Promise<void>;
  /** Notes that a grading has started. Returns the function to call when it ends, however it ends. */
  readonly markGrading: (taskId: string) => () => void;
  /** Whether a page crashed while it graded this task. Each crash is reported once. */
  readonly takeGradingCrash: (taskId: string) => Promise<boolean>;
  /** Undefined if an import or a restore has replaced the graded code, or if the result was dropped for space. */
  readonly lastGrading: (taskId: string) => Promise<Grading | undefined>;
  readonly progress: () => Progress;
  /** Ids of the tasks whose text has changed since it was graded, for `taskStatuses`. */
  readonly changedTasks: () => readonly string[];

  /** Whether any failure of the task has a hint level. */
  readonly hasTakenHints: (taskId: string) => boolean;
  /** The hint level shown last for this mistake, from 1, or 0 if none was shown. */
  readonly hintLevel: (taskId: string, mistake: string) => number;
  /** Returns the new level, which is `HINT_LEVELS + 1` after the last hint. */
  readonly advanceHintLevel: (taskId: string, mistake: string) => number;
  readonly reviewOf: (taskId: string, slug: string) => Review | undefined;
  /** Without a review, the question becomes new again. */
  readonly saveReview: (taskId: string, slug: string, review: Review | undefined) => void;
  /** Undefined for an unsolved puzzle. */
  readonly bestSteps: (puzzle: PuzzleName) => number | undefined;
  /** Keeps the smaller step count. */
  readonly saveSolved: (puzzle: PuzzleName, steps: number) => void;
  readonly practice: () => PracticeRecords;
  /** Whether the learner has any review or practice history. */
  readonly hasPractised: () => boolean;
  readonly saveQuizOutcome: (outcome: QuizOutcome) => void;

  /** Everything but the last results, including what is only in memory. */
  readonly exportWork: () => Promise<Work>;
  /** Keeps each replaced text as a version, and merges the records. Points follow the code. */
  readonly importWork: (work: Work) => Promise<void>;

  /** Why work is not being saved, or null. */
  readonly problem: () => StorageProblem | null;
  readonly durability: () => Durability;
  /** Whether a stored record could not be read. It is kept, and is part of `exportWork`. */
  readonly hasDamagedRecords: () => boolean;
  /** Ids of the tasks that had two stored texts, neither edited from the other. One of them became a version. */
  readonly divergedTasks: () => readonly string[];
  /** Returns a function that unsubscribes. */
  readonly subscribe: (listener: (change: WorkspaceChange) => void) => () => void;
}

export interface Grading {
  /** The text that was graded. */
  readonly source: string;
  /** Has diagrams instead of traces (`withDiagrams`). */
  readonly result: TaskResult;
}

export interface PuzzleName {
  readonly task: string;
  readonly name: string;
}

export type StorageProblem = 'full' | 'blocked' | 'newer-format';

/** Whether the sources would survive a crash of the browser: `durable` once the database has written them to disk. */
export type Durability = 'durable' | 'pending' | 'failed';

export type WorkspaceChange =
  /** Another tab, a reset, a restore, an import or a recovery replaced the text. An editor must show `sources()[taskId] ?? starter`. */
  | { readonly kind: 'source'; readonly taskId: string }
  /** This page's editor changed the text. */
  | { readonly kind: 'edit'; readonly taskId: string }
  /** Two tabs edited the task at once, and the overwritten text became a version. */
  | { readonly kind: 'conflict'; readonly taskId: string }
  | { readonly kind: 'versions'; readonly taskId: string }
  /** Progress, hint levels, reviews, puzzle scores or the practice history changed, in this tab or another. */
  | { readonly kind: 'records' }
  /** `problem`, `hasDamagedRecords` or `divergedTasks` changed. */
  | { readonly kind: 'problem' }
  | { readonly kind: 'durability' }
  /** The work is saved, but there was no room for a version in the database. */
  | { readonly kind: 'low-space' };
