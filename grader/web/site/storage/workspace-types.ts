import type { Progress, Task, TaskResult } from '../../../results/model.ts';
import type { Review } from '../../../study/review.ts';
import type { Sources } from '../book.ts';
import type { Version, Work } from './work.ts';

export type { Version } from './work.ts';

/**
 * The learner's work in this browser. No method throws or rejects. What can't be stored stays in memory, is reported
 * by `problem`, and makes the browser ask before the page is left.
 */
export interface Workspace {
  /** The edited files. A task without an entry has its starter. */
  readonly sources: () => Sources;
  /** Saves synchronously. Call it on every change in the editor. */
  readonly saveSource: (task: Task, source: string) => void;
  /** Keeps the current text as a version and returns to the starter. Emits a `source` change. */
  readonly resetSource: (task: Task) => void;
  /** Keeps the current text as a version and replaces it. Emits a `source` change. */
  readonly restoreVersion: (version: Version) => void;
  /** A task's versions, newest first. */
  readonly versions: (taskId: string) => Promise<readonly Version[]>;

  /**
   * Keeps the graded text as a version. If the result is conclusive, also updates `progress` at once and replaces
   * the last result. It may be called again with the diagnosed result.
   */
  readonly recordGrading: (tasks: readonly Task[], grading: Grading) => Promise<void>;
  /** Last results are dropped when space runs out. */
  readonly lastGrading: (taskId: string) => Promise<Grading | undefined>;
  readonly progress: () => Progress;
  /** Ids of the tasks whose text has changed since it was graded, for `taskStatuses`. */
  readonly changedTasks: () => readonly string[];

  /** The hint level shown last for this mistake, from 1, or 0 if none was shown. */
  readonly hintLevel: (taskId: string, mistake: string) => number;
  /** Returns the new level, which is `HINT_LEVELS + 1` after the last hint. */
  readonly advanceHintLevel: (taskId: string, mistake: string) => number;
  readonly reviewOf: (taskId: string, slug: string) => Review | undefined;
  readonly saveReview: (taskId: string, slug: string, review: Review) => void;
  /** Undefined for an unsolved puzzle. */
  readonly bestSteps: (puzzle: PuzzleName) => number | undefined;
  /** Keeps the smaller step count. */
  readonly saveSolved: (puzzle: PuzzleName, steps: number) => void;

  /** Everything but the last results, including what is only in memory. */
  readonly exportWork: () => Promise<Work>;
  /** Keeps each replaced text as a version, and merges the records. */
  readonly importWork: (work: Work) => Promise<void>;

  /** Why work is not being saved, or null. */
  readonly problem: () => StorageProblem | null;
  /** Whether a stored record could not be read. It is kept, and is part of `exportWork`. */
  readonly hasDamagedRecords: () => boolean;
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

export type WorkspaceChange =
  /** Another tab, a reset, a restore or an import replaced the text. An editor must show `sources()[taskId] ?? starter`. */
  | { readonly kind: 'source'; readonly taskId: string }
  /** Two tabs edited the task at once, and the overwritten text became a version. */
  | { readonly kind: 'conflict'; readonly taskId: string }
  | { readonly kind: 'versions'; readonly taskId: string }
  /** Progress, hint levels, reviews or puzzle scores changed, in this tab or another. */
  | { readonly kind: 'records' }
  /** `problem` or `hasDamagedRecords` changed. */
  | { readonly kind: 'problem' }
  /** The work is saved, but there was no room for a version in the database. */
  | { readonly kind: 'low-space' };
