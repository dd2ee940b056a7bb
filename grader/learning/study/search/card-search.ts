import { lessonTitle } from '../lesson.ts';
import type { Question } from '../questions.ts';
import { createSearch } from './create-search.ts';
import { everydayQuestionsOf } from './everyday-questions.ts';
import { isQuestion } from './is-question.ts';
import { questionKindOf } from './question-kind.ts';
import type { GlossaryNames, BookEntry } from './search-entry.ts';
import { ANSWERS_MAX, TOP_SCORE_SHARE_MIN } from './search-results.ts';
import { keyOf, wordsOf } from './words.ts';

/** A topic with more cards, such as `raft`, is a subject to study and has no best answer. */
const NARROW_TOPIC_CARDS_MAX = 20;
/** More words describe a question, unless they are a lesson's topic. */
const TOPIC_WORDS_MAX = 2;
/** The keys that select every design question. */
const ALL_DESIGNS = /^(?:system)?design(?:s|questions)?$/;

export interface CardSelection<Q extends Question> {
  /** Starts with `best`. The others are in the workbook's order. */
  readonly questions: readonly Q[];
  /** The best answers to a search by words. They are asked whether or not they are due. */
  readonly best: readonly Q[];
  /** Set if the words name neither a card nor a topic. The learner must then be shown all of `best`. */
  readonly isGuess?: boolean;
}

/** Finds the card with this id or question, or else the closest cards and all that have every word. */
export function findCards<Q extends Question>(
  query: string,
  cards: readonly Q[],
  glossary: GlossaryNames,
): CardSelection<Q> {
  const key = keyOf(query);
  const named = cards.filter(({ slug, question }) => [slug, question].map(keyOf).includes(key));
  if (named.length > 0) return { questions: named, best: named };
  const designs = cards.filter(({ question }) => questionKindOf(question) === 'design');
  if (ALL_DESIGNS.test(key) && designs.length > 0) return { questions: designs, best: [] };
  const { hits } = createSearch(
    cards.map((card) => ({ card, ...cardEntry(card) })),
    glossary,
  )(query);
  const complete = cards.filter((card) => hits.some(({ entry, hasAllWords }) => hasAllWords && entry.card === card));
  const isTopic = cards.some(({ lesson }) => lesson.topics.map(keyOf).includes(key));
  if (isTopic && complete.length > NARROW_TOPIC_CARDS_MAX) return { questions: complete, best: [] };
  // Scattered over a card, the words of `consistent hashing` don't make it a card on that subject.
  const close = hits.filter(({ hasAllWords, isAnswer }) => isAnswer || (hasAllWords && isTopic));
  if (close.length === 0) return { questions: [], best: [] };
  const isKeywords = isTopic || (!isQuestion(query) && wordsOf(query).length <= TOPIC_WORDS_MAX);
  const isGuess = !isKeywords || complete.length === 0;
  const candidates = isGuess
    ? hits
    : close.filter(({ score }) => score >= TOP_SCORE_SHARE_MIN * (close[0]?.score ?? 0));
  const best = candidates.slice(0, ANSWERS_MAX).map(({ entry }) => entry.card);
  return { questions: [...new Set([...best, ...complete])], best, isGuess };
}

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
