import type { StudyHistory } from '../../../../learning/study/history.ts';
import { describeWeakestTopics } from '../../../../learning/study/weakest-topics.ts';
import type { Workspace } from '../storage/workspace.ts';
import { loadQuestions } from './load-questions.ts';

export function historyOf(workspace: Workspace): StudyHistory {
  return { reviewOf: ({ lesson, slug }) => workspace.reviewOf(lesson.id, slug), practice: workspace.practice() };
}

/** Returns a sentence that names the learner's weakest topics; null if there are none or the questions can't be loaded. */
export async function loadWeakestTopics(workspace: Workspace): Promise<string | null> {
  return describeWeakestTopics(await loadQuestions().catch(() => []), historyOf(workspace));
}
