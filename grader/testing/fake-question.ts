import type { Task } from '../results/model.ts';
import { lessonOf } from '../study/lesson.ts';
import type { Question } from '../study/questions.ts';

export function fakeQuestion(task: Task, slug: string, fields: Partial<Question> = {}): Question {
  return { lesson: lessonOf(task), slug, question: slug, answer: '', isCore: false, mistakes: [], ...fields };
}
