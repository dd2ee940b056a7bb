import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task } from '../../grading/results/model.ts';
import { isSharedMistake, type MistakeLinks } from './explains-mistake.ts';
import { lessonOf, listLessons, PRODUCTION_LESSON, type Lesson } from './lesson.ts';
import { splitSections } from './sections.ts';

/** An interview question from a lesson's `interview.md`. */
export interface Question extends MistakeLinks {
  readonly lesson: Lesson;
  /** The key of its review schedule: the id in the question's `<!-- id: … -->` comment, or else its hyphenated text. */
  readonly slug: string;
  readonly question: string;
  /** Markdown. */
  readonly answer: string;
  /** Set by a `<!-- core -->` comment. */
  readonly isCore: boolean;
}

const ID_COMMENT = /^<!--\s*id:\s*(\S+?)\s*-->/m;
const CORE_COMMENT = /^<!--\s*core\s*-->/m;
const MISTAKES_COMMENT = /^<!--\s*mistakes:([^>]*)-->/m;
/** Stands below the page's title, and adds to the lesson's topics. */
const TOPICS_COMMENT = /^<!--\s*topics:([^>]*)-->/m;

/** Reads the tasks' questions in order. A task without an `interview.md` has none. */
export async function readQuestions(tasks: readonly Task[]): Promise<readonly Question[]> {
  const pages = await Promise.all(tasks.map((task) => readLessonQuestions(lessonOf(task), task.folder)));
  const lessons = listLessons(pages.flat(), tasks);
  return pages.flat().map((question) => {
    if (!question.mistakes.some(isSharedMistake)) return question;
    const related = lessons.filter(({ topics }) => topics.some((topic) => question.lesson.topics.includes(topic)));
    return { ...question, relatedTasks: related.map(({ id }) => id) };
  });
}

/** Reads the tasks' questions, and then those of the production lesson, if the workbook has it. */
export async function readAllQuestions(root: string, tasks: readonly Task[]): Promise<readonly Question[]> {
  const { id, folder } = PRODUCTION_LESSON;
  // A course may have an elective with the same id, and its learners have reviews under that key.
  const isIdTaken = tasks.some((task) => task.id === id);
  return [
    ...(await readQuestions(tasks)),
    ...(isIdTaken ? [] : await readLessonQuestions(PRODUCTION_LESSON, join(root, folder))),
  ];
}

async function readLessonQuestions(base: Lesson, folder: string): Promise<readonly Question[]> {
  const page = await readFile(join(folder, 'interview.md'), 'utf8').catch(() => '');
  const lesson = { ...base, topics: [...base.topics, ...listIn(page, TOPICS_COMMENT)] };
  return splitSections(page).map(({ heading, body }) => ({
    lesson,
    slug: ID_COMMENT.exec(body)?.[1] ?? slugify(heading),
    question: heading,
    answer: body.replace(ID_COMMENT, '').replace(CORE_COMMENT, '').replace(MISTAKES_COMMENT, '').trim(),
    isCore: CORE_COMMENT.test(body),
    mistakes: listIn(body, MISTAKES_COMMENT),
  }));
}

function listIn(text: string, comment: RegExp): readonly string[] {
  const items = comment.exec(text)?.[1]?.split(',') ?? [];
  return items.map((item) => item.trim()).filter((item) => item !== '');
}

function slugify(question: string): string {
  return question
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/^-|-$/g, '');
}
