import type { TaskStatus } from '../progress/task-status.ts';
import type { Comparison } from '../study/comparison.ts';
import type { Concept } from '../study/glossary.ts';
import { forwardReason, type StudyHistory } from '../study/history.ts';
import type { Question } from '../study/questions.ts';
import type { NextTaskAdvice } from './terminal/next-lines.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { isElective } from '../../grading/workbook/task-names.ts';

/** Serializes interview questions with their answers and review state. `due` is null for a question never asked. */
export function jsonQuestions(questions: readonly Question[], history: StudyHistory): string {
  const rows = questions.map((one) => {
    const review = history.reviewOf(one) ?? null;
    const { lesson, slug, question, answer, isCore } = one;
    return {
      task: lesson.id,
      slug,
      question,
      answer,
      statement: `${lesson.folder}/README.md`,
      due: review?.due ?? null,
      review,
      core: isCore,
      broughtForward: forwardReason(one, history),
    };
  });
  return documentOf('questions', { questions: rows });
}

/** Serializes comparison tables with their surrounding Markdown. */
export function jsonComparisons(comparisons: readonly Comparison[]): string {
  return documentOf('comparisons', { comparisons });
}

/** Serializes glossary entries. */
export function jsonConcepts(concepts: readonly Concept[]): string {
  return documentOf('concepts', {
    concepts: concepts.map(({ term, also, text, source, tasks, rules }) => ({
      term,
      also,
      text,
      source,
      tasks,
      rules,
    })),
  });
}

/** Serializes the recommended next task, which is null when all are solved, and the progress on electives. */
export function jsonNext({ next, missing, changed, due }: NextTaskAdvice, electives: readonly TaskStatus[]): string {
  const task = next && {
    task: next.task.id,
    title: next.task.manifest.title,
    last: next.last,
    best: next.best,
    max: next.max,
    needs: next.task.manifest.needs,
    missing,
    statement: `${taskFolder(next.task.id)}/README.md`,
    file: `${taskFolder(next.task.id)}/${next.task.manifest.file}`,
  };
  return documentOf('next', {
    next: task,
    changed: changed.filter((id) => !isElective(id)),
    questionsDue: due,
    electives: electives.map(({ task: { id, manifest }, last, best, max, isChanged }) => ({
      task: id,
      title: manifest.title,
      last,
      best,
      max,
      changed: isChanged,
    })),
  });
}

/** Wraps content with `format` and `version`. Increase `version` when a field changes its meaning. */
export function documentOf(name: string, content: object): string {
  return `${JSON.stringify({ format: `the-consensus/${name}`, version: 1, ...content }, null, 2)}\n`;
}
