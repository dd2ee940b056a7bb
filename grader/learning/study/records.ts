import { loadHintRecords, type HintRecord } from '../progress/hint-level.ts';
import { isPuzzleScores, withSolved, type PuzzleScores } from '../progress/puzzle-scores.ts';
import { mergedProgress, type CurrentFile } from '../progress/merge-progress.ts';
import { isTaskProgress } from '../progress/scores.ts';
import { getOwn, parseTaskRecords, type ByTask } from '../progress/task-records.ts';
import { isLessonPractice, mergePractice, type LessonPractice } from '../progress/weak-spots.ts';
import type { TaskProgress } from '../../grading/results/model.ts';
import { isReviewsOfTask, mergeReview, type ReviewsOfTask } from './review.ts';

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

const LOADERS: { readonly [Name in RecordName]: (text: string) => ByTask<RecordEntries[Name]> | null } = {
  progress: (text) => parseTaskRecords(text, isTaskProgress),
  hints: loadHintRecords,
  // A page looks up the questions' reviews one by one, and each lookup loads them all.
  interview: rememberLast((text) => parseTaskRecords(text, isReviewsOfTask)),
  puzzles: (text) => parseTaskRecords(text, isPuzzleScores),
  practice: (text) => parseTaskRecords(text, isLessonPractice),
};

function rememberLast<T>(load: (text: string) => T): (text: string) => T {
  let last: { readonly text: string; readonly value: T } | undefined;
  return (text) => {
    if (last?.text !== text) last = { text, value: load(text) };
    return last.value;
  };
}

export const RECORD_NAMES = Object.keys(LOADERS) as readonly RecordName[];

/** Migrates and validates the text of `.grade/<name>.json`, or its copy in a browser. Returns null if it is damaged. */
export function loadRecords<Name extends RecordName>(name: Name, text: string): ByTask<RecordEntries[Name]> | null {
  return LOADERS[name](text);
}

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

/** An import keeps the best scores, each question's latest schedule, both practice histories and the own hint levels. */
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
    const added = Object.entries(reviews).map(
      ([slug, review]) => [slug, mergeReview(getOwn(known, slug) ?? review, review)] as const,
    );
    merged = { ...merged, [task]: { ...known, ...Object.fromEntries(added) } };
  }
  return merged;
}

function mergePuzzleScores(own: ByTask<PuzzleScores>, imported: ByTask<PuzzleScores>): ByTask<PuzzleScores> {
  let merged = own;
  for (const [task, scores] of Object.entries(imported))
    for (const [name, steps] of Object.entries(scores)) merged = withSolved(merged, { task, name }, steps);
  return merged;
}
