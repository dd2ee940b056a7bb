import { isHintRecord, type HintRecord } from '../progress/hint-level.ts';
import { isPuzzleScores, withSolved, type PuzzleScores } from '../progress/puzzle-scores.ts';
import { mergedProgress, type CurrentFile } from '../progress/merge-progress.ts';
import { isTaskProgress } from '../progress/scores.ts';
import { getOwn, type ByTask } from '../progress/task-records.ts';
import { isLessonPractice, mergePractice, type LessonPractice } from '../progress/weak-spots.ts';
import type { TaskProgress } from '../results/model.ts';
import { isReviewsOfTask, type ReviewsOfTask } from './review.ts';

/** The type of a task's entry in each `.grade/<name>.json`. */
export interface RecordEntries {
  readonly progress: TaskProgress;
  readonly hints: HintRecord;
  readonly interview: ReviewsOfTask;
  readonly puzzles: PuzzleScores;
  readonly practice: LessonPractice;
}

export type RecordName = keyof RecordEntries;
export type Records = { readonly [Name in RecordName]: ByTask<RecordEntries[Name]> };

export const ENTRY_CHECKS: { readonly [Name in RecordName]: (value: unknown) => value is RecordEntries[Name] } = {
  progress: isTaskProgress,
  hints: isHintRecord,
  interview: isReviewsOfTask,
  puzzles: isPuzzleScores,
  practice: isLessonPractice,
};

export const RECORD_NAMES = Object.keys(ENTRY_CHECKS) as readonly RecordName[];

export function collectRecords(read: <Name extends RecordName>(name: Name) => ByTask<RecordEntries[Name]>): Records {
  return {
    progress: read('progress'),
    hints: read('hints'),
    interview: read('interview'),
    puzzles: read('puzzles'),
    practice: read('practice'),
  };
}

type Merge<Entry> = (own: ByTask<Entry>, imported: ByTask<Entry>, files: ByTask<CurrentFile>) => ByTask<Entry>;

/** An import keeps the best scores, the latest review of each question, both practice histories and the own hint levels. */
export const RECORD_MERGES: { readonly [Name in RecordName]: Merge<RecordEntries[Name]> } = {
  progress: mergedProgress,
  hints: (own, imported) => ({ ...imported, ...own }),
  interview: mergeReviews,
  puzzles: mergePuzzleScores,
  practice: mergePractice,
};

export function mergeRecords(own: Records, imported: Records, files: ByTask<CurrentFile> = {}): Records {
  return collectRecords((name) => RECORD_MERGES[name](own[name], imported[name], files));
}

function mergeReviews(own: ByTask<ReviewsOfTask>, imported: ByTask<ReviewsOfTask>): ByTask<ReviewsOfTask> {
  let merged = own;
  for (const [task, reviews] of Object.entries(imported)) {
    const known = getOwn(own, task);
    const later = Object.entries(reviews).filter(([slug, { asked }]) => asked > (getOwn(known, slug)?.asked ?? ''));
    merged = { ...merged, [task]: { ...known, ...Object.fromEntries(later) } };
  }
  return merged;
}

function mergePuzzleScores(own: ByTask<PuzzleScores>, imported: ByTask<PuzzleScores>): ByTask<PuzzleScores> {
  let merged = own;
  for (const [task, scores] of Object.entries(imported))
    for (const [name, steps] of Object.entries(scores)) merged = withSolved(merged, { task, name }, steps);
  return merged;
}
