import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { readPractice } from '../progress/practice-store.ts';
import { getOwn } from '../progress/task-records.ts';
import { openTaskStore, updateOrWarn } from '../progress/task-store.ts';
import type { StudyHistory } from './history.ts';
import { readAllQuestions, type Question } from './questions.ts';
import { isReviewsOfTask, type Review } from './review.ts';
import { describeWeakestTopics } from './weakest-topics.ts';

export async function readHistory(root: string): Promise<StudyHistory & StoredReviews> {
  const [reviews, practice] = await Promise.all([readReviews(root), readPractice(root)]);
  return { practice, ...reviews };
}

/** Returns a sentence that names the learner's weakest topics, or null if there are none. */
export async function readWeakestTopics(root: string, tasks: readonly Task[]): Promise<string | null> {
  const [questions, history] = await Promise.all([readAllQuestions(root, tasks), readHistory(root)]);
  return describeWeakestTopics(questions, history);
}

/** The review state of all answered questions, from `.grade/interview.json`. */
export interface StoredReviews {
  readonly reviewOf: (question: Question) => Review | undefined;
  /** A warning if the file is unreadable, in which case every question counts as new. */
  readonly problem: string | null;
}

export async function readReviews(root: string): Promise<StoredReviews> {
  const file = reviewsPath(root);
  const document = openTaskStore(file, isReviewsOfTask);
  const [reviews, broken] = await Promise.all([document.read(), document.isDamaged()]);
  return {
    reviewOf: ({ lesson, slug }) => getOwn(getOwn(reviews, lesson.id), slug),
    problem: broken
      ? `${file} can't be read, so every question counts as new. Your next answer moves that file to a backup and starts a new one.`
      : null,
  };
}

/**
 * Saves one review. Returns a warning if saving failed or an unreadable file was moved to a backup, and null otherwise.
 */
export function writeReview(root: string, { lesson, slug }: Question, review: Review): Promise<string | null> {
  return updateOrWarn(
    reviewsPath(root),
    isReviewsOfTask,
    (reviews) => ({ ...reviews, [lesson.id]: { ...getOwn(reviews, lesson.id), [slug]: review } }),
    'review schedule',
  );
}

function reviewsPath(root: string): string {
  return join(root, '.grade', 'interview.json');
}
