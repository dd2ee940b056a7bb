import type { SearchHit } from './create-search.ts';
import type { BookEntry } from './search-entry.ts';

export const ANSWERS_MAX = 3;
const COVERAGE_MIN = 0.5;

export interface BestAnswers {
  /** Best first. Cards, comparisons and glossary entries are preferred to parts of lessons, except to an overview that ranks first. */
  readonly answers: readonly SearchHit<BookEntry>[];
  /** The best part of a lesson, if it ranks as high as an answer. */
  readonly section: SearchHit<BookEntry> | undefined;
  /** Whether one of them matches most of the query. If not, the workbook may have no answer. */
  readonly isClose: boolean;
}

export function bestAnswers(hits: readonly SearchHit<BookEntry>[]): BestAnswers {
  // A step of a lesson is written for its task, but a member of `ctx` is documented nowhere else.
  const standsAlone = ({ level, names }: BookEntry): boolean => level === 'overview' || names !== undefined;
  const preferred = hits.filter(({ entry }, i) => entry.kind !== 'section' || (i === 0 && standsAlone(entry)));
  const answers = (preferred.length > 0 ? preferred : hits).slice(0, ANSWERS_MAX);
  const section = hits.slice(0, ANSWERS_MAX).find((hit) => !answers.includes(hit));
  const isClose = [...answers, section].some((hit) => hit !== undefined && hit.coverage >= COVERAGE_MIN);
  return { answers, section, isClose };
}
