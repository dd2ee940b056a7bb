import type { Task } from '../grading/results/model.ts';
import { lessonOf } from '../learning/study/lesson.ts';
import type { Question } from '../learning/study/questions.ts';

export function fakeQuestion(task: Task, slug: string, fields: Partial<Question> = {}): Question {
  return { lesson: lessonOf(task), slug, question: slug, answer: '', isCore: false, mistakes: [], ...fields };
}
