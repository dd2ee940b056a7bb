import type { SearchHit, SearchResult } from './create-search.ts';
import { sentencesOf, type BookEntry, type SearchEntry } from './search-entry.ts';
import { termsOf } from './terms.ts';

export const ANSWERS_MAX = 3;
/** A hit is among the best only with this share of the first one's score. */
export const TOP_SCORE_SHARE_MIN = 0.65;

export interface BestAnswers {
  /** Best first. Cards, comparisons and glossary entries are preferred to parts of lessons, unless the part ranks first and is an overview or the only answer. */
  readonly answers: readonly SearchHit<BookEntry>[];
  /** The best part of a lesson, if it ranks as high as an answer. */
  readonly section: SearchHit<BookEntry> | undefined;
  /** The hits among `answers` and `section` that answer the query. The others match only in part. */
  readonly close: readonly SearchHit<BookEntry>[];
  /** The words of the query's subject that no page has. */
  readonly unknownWords: readonly string[];
}

export function bestAnswers({ hits, unknownWords }: SearchResult<BookEntry>): BestAnswers {
  // A step of a lesson is written for its task, but a member of `ctx` is documented nowhere else.
  const standsAlone = ({ level, names }: BookEntry): boolean => level === 'overview' || names !== undefined;
  const hasOtherAnswer = hits.find(({ entry }) => entry.kind !== 'section')?.isAnswer === true;
  const preferred = hits.filter(
    ({ entry, isAnswer }, i) =>
      entry.kind !== 'section' || (i === 0 && (standsAlone(entry) || (isAnswer && !hasOtherAnswer))),
  );
  const answers = (preferred.length > 0 ? preferred : hits).slice(0, ANSWERS_MAX);
  const section = hits.slice(0, ANSWERS_MAX).find((hit) => !answers.includes(hit));
  const [first] = answers;
  const close = first?.isAnswer
    ? [...answers, ...(section ? [section] : [])].filter(
        ({ isAnswer, score }) => isAnswer && score >= TOP_SCORE_SHARE_MIN * first.score,
      )
    : [];
  return { answers, section, close, unknownWords };
}

const EXCERPT_CHARACTERS_MAX = 260;

/** Quotes a definition from its start, and other text from the sentence with the most matches. Never quotes an answer. */
export function excerptOf(
  { entry: { text = '', names }, terms }: SearchHit<SearchEntry>,
  charactersMax: number = EXCERPT_CHARACTERS_MAX,
): string {
  const sentences = sentencesOf(text);
  const counts = sentences.map((sentence) => new Set(termsOf(sentence).filter((term) => terms.includes(term))).size);
  const rest = sentences.slice(names ? 0 : counts.indexOf(Math.max(...counts))).join(' ');
  return rest.length > charactersMax ? `${rest.slice(0, charactersMax)}…` : rest;
}
