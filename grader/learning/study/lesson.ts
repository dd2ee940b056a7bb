import type { Task } from '../../grading/results/model.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { taskLabel } from '../../grading/workbook/task-names.ts';

/** A page that has interview questions: a task's lesson, or one without a task. */
export interface Lesson {
  /** The task's id, if there is a task. It is the lesson's key in `.grade/`. */
  readonly id: string;
  readonly title: string;
  /** `Task 3` or `Elective`; null for a lesson without a task. */
  readonly taskLabel: string | null;
  /** Relative to the workbook. */
  readonly folder: string;
  /** A search for one of these finds all of the lesson's questions. */
  readonly topics: readonly string[];
  /** The mistakes that the lesson asks the learner to make. */
  readonly plannedMistakes: readonly string[];
}

export const PRODUCTION_LESSON: Lesson = {
  id: 'production',
  title: 'Consensus in production',
  taskLabel: null,
  folder: 'tasks/production',
  topics: [],
  plannedMistakes: [],
};

export function lessonOf(task: Task): Lesson {
  const { title, subtrack, concepts, steps = [] } = task.manifest;
  return {
    id: task.id,
    title,
    taskLabel: taskLabel(task),
    folder: taskFolder(task.id),
    topics: [subtrack, ...concepts],
    plannedMistakes: steps.flatMap(({ plannedMistakes = [] }) => plannedMistakes),
  };
}

/** Returns the lessons of the tasks, and then the other lessons of the questions. */
export function listLessons(
  questions: readonly { readonly lesson: Lesson }[],
  tasks: readonly Task[] = [],
): readonly Lesson[] {
  const lessons = [...tasks.map(lessonOf), ...questions.map(({ lesson }) => lesson)];
  return [...new Map(lessons.map((lesson) => [lesson.id, lesson])).values()];
}

/** Groups neighbours that have the same lesson, so that a ranked list keeps its order. */
export function groupByLesson<Q extends { readonly lesson: Lesson }>(
  questions: readonly Q[],
): readonly { readonly lesson: Lesson; readonly members: readonly Q[] }[] {
  const groups: { lesson: Lesson; members: Q[] }[] = [];
  for (const question of questions) {
    const last = groups.at(-1);
    if (last?.lesson.id === question.lesson.id) last.members.push(question);
    else groups.push({ lesson: question.lesson, members: [question] });
  }
  return groups;
}

/** Such as `Task 3: Commitment`. */
export function lessonTitle(lesson: Lesson): string {
  return lesson.taskLabel === null ? lesson.title : `${lesson.taskLabel}: ${lesson.title}`;
}
