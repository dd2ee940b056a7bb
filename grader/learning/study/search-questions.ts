import type { Task } from '../../grading/results/model.ts';
import { isCounted, shortId, slugOf, taskNumber } from '../../grading/workbook/task-names.ts';
import { listLessons, type Lesson } from './lesson.ts';
import type { Question } from './questions.ts';
import { findCards, type CardSelection } from './search/card-search.ts';
import { questionKindOf } from './search/question-kind.ts';
import type { GlossaryNames } from './search/search-entry.ts';
import { correctTypo } from '../../base/text/typos.ts';
import { isJoiningWord, wordsOf } from './search/words.ts';

const CORE = 'core';
const TASK_NUMBER = /^(?:task-?)?(\d{1,3})$/;
/** Also matches malformed ranges, so that they are reported. */
const RANGE = /^\d+[-–][-–\d]*$/;
const SUGGESTION_LENGTH_MIN = 4;

/**
 * Returns the questions of the lessons that `topic` names, or else those that its words find.
 * `core` and ranges of tasks, such as `1-10`, narrow a search for words.
 *
 * Returns a message for the user if nothing matches. It ends with `advice` unless there is a better suggestion.
 */
export function searchQuestions<Q extends Question>(
  topic: string,
  tasks: readonly Task[],
  questions: readonly Q[],
  advice: string,
  glossary: GlossaryNames = [],
): CardSelection<Q> | string {
  const lessons = listLessons(questions, tasks);
  const words = topic
    .toLowerCase()
    .split(/[\s,]+/)
    .filter((word) => word !== '');
  const ranges = words.filter((word) => RANGE.test(word));
  const [problem] = ranges.flatMap((range) => checkRange(range, tasks) ?? []);
  if (problem !== undefined) return problem;

  // `3 and 19` names two tasks. Between numbers, `to` may mean a range, so it is not dropped there.
  const isIgnored = (word: string, i: number): boolean =>
    isJoiningWord(word) && i + 1 < words.length && !(word === 'to' && TASK_NUMBER.test(words[i + 1] ?? ''));
  const searched = words.filter((word) => word !== CORE && !RANGE.test(word));
  const others = words.filter((word, i) => searched.includes(word) && !isIgnored(word, i));
  const named = others.map((word) => lessons.filter((lesson) => isNamedBy(word, lesson, tasks)));
  // `tendermint vs pbft` asks one question, and doesn't select two lessons.
  const areNames =
    named.every(({ length }) => length > 0) && !(others.length > 1 && questionKindOf(topic) === 'comparison');
  const notFound = `There are no interview questions about \`${topic}\`.`;
  // As a keyword, the number of a missing task would match unrelated answers.
  if (!areNames && others.every((word) => word === 'to' || TASK_NUMBER.test(word))) return `${notFound} ${advice}`;

  const inRanges = lessons.filter(({ id }) => ranges.some((range) => isInRange(id, range)));
  const ids = [...inRanges, ...(areNames ? named.flat() : [])].map(({ id }) => id);
  const candidates = questions.filter(({ lesson }) => ids.length === 0 || ids.includes(lesson.id));
  if (ids.length > 0 && candidates.length === 0) return `${ids.map(shortId).join(', ')} has no interview questions.`;
  const cards = candidates.filter(({ isCore }) => isCore || !words.includes(CORE));
  const found = areNames ? { questions: cards, best: [] } : findCards(searched.join(' '), cards, glossary);
  if (found.questions.length > 0) return found;
  const suggestion = areNames ? null : suggestTopic(topic, lessons, questions);
  return `${notFound} ${suggestion === null ? advice : `Did you mean \`${suggestion}\`?`}`;
}

/** Whether the topic only selects tasks, or starts or ends with `core` or a range. Elsewhere those are part of a question. */
export function hasFilter(topic: string): boolean {
  const words = topic.toLowerCase().match(/[^\s,]+/g) ?? [];
  return (
    words.every((word) => TASK_NUMBER.test(word) || word === 'task' || isJoiningWord(word)) ||
    [words[0], words.at(-1)].some((word = '') => word === CORE || RANGE.test(word))
  );
}

/** Returns a message if the range is malformed or has no task. It may have gaps, because courses leave tasks out. */
function checkRange(range: string, tasks: readonly Task[]): string | null {
  const bounds = boundsOf(range);
  if (!bounds) return `\`${range}\` is not a range of tasks. Write two numbers, the lower one first, such as \`1-10\`.`;
  if (tasks.some(({ id }) => isInRange(id, range))) return null;
  const numbers = tasks.flatMap(({ id }) => taskNumber(id) ?? []);
  const extent =
    numbers.length === 0 ? '' : ` Its first task is ${Math.min(...numbers)}, and its last is ${Math.max(...numbers)}.`;
  return `This workbook has no task in the range \`${range}\`.${extent}`;
}

function boundsOf(range: string): { readonly first: number; readonly last: number } | null {
  const [, first = NaN, last = NaN] = /^(\d+)[-–](\d+)$/.exec(range)?.map(Number) ?? [];
  return first <= last ? { first, last } : null;
}

function isInRange(id: string, range: string): boolean {
  const [number, bounds] = [taskNumber(id), boundsOf(range)];
  return number !== null && bounds !== null && bounds.first <= number && number <= bounds.last;
}

/** As in other commands, `all` leaves out the electives. */
function isNamedBy(word: string, { id, taskLabel }: Lesson, tasks: readonly Task[]): boolean {
  const taskIds = tasks.map((task) => task.id);
  if (word === 'all') return taskLabel === null || isCounted(id, taskIds);
  return word === id || word === slugOf(id) || Number(TASK_NUMBER.exec(word)?.[1]) === taskNumber(id);
}

/** Returns the topic that `topic` is probably a typo of, or null. */
function suggestTopic(topic: string, lessons: readonly Lesson[], questions: readonly Question[]): string | null {
  const names = lessons.flatMap(({ id, topics }) => [shortId(id), slugOf(id), ...topics]);
  const words = questions
    .flatMap(({ question }) => wordsOf(question))
    .filter(({ length }) => length >= SUGGESTION_LENGTH_MIN);
  return correctTypo(topic, [...names, ...words]);
}
