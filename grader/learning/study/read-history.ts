import { readPractice } from '../progress/practice-store.ts';
import type { Task } from '../../grading/results/model.ts';
import type { StudyHistory } from './history.ts';
import { readAllQuestions } from './questions.ts';
import { readReviews, type StoredReviews } from './review-store.ts';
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
