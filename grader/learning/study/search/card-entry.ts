import { lessonTitle } from '../lesson.ts';
import type { Question } from '../questions.ts';
import { everydayQuestionsOf } from './everyday-questions.ts';
import type { BookEntry } from './search-entry.ts';

const LINK_TARGET = /(?<=\])\([^)]*\)/g;

/** The lesson's topics are searched like the answer. */
export function cardEntry({ lesson, slug, question, answer, isCore }: Question): BookEntry {
  return {
    kind: 'card',
    file: `${lesson.folder}/interview.md`,
    anchor: slug,
    title: question.replaceAll(/[`*]/g, ''),
    askedAs: everydayQuestionsOf(slug),
    place: lessonTitle(lesson),
    answer: [answer.replaceAll(LINK_TARGET, ''), ...lesson.topics].join(' '),
    level: isCore ? 'overview' : undefined,
  };
}
