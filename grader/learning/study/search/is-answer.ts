import { sum } from '../../../base/sum.ts';
import { asksWhatNameMeans, isQuestion } from './is-question.ts';
import { isProtocol } from './terms.ts';

const MATCHED_SHARE_MIN = 1 / 2;
/** With less of the subject among its topics, an entry only mentions it in passing. */
const TOPIC_SHARE_MIN = 1 / 3;

/** How one entry matches one word of the query's subject. */
export interface SubjectWord {
  readonly term: string;
  readonly importance: number;
  /** Whether few entries have it or a synonym. */
  readonly isRare: boolean;
  readonly isMatched: boolean;
  /** Whether it is matched only after a correction of its spelling. */
  readonly isMisspelt: boolean;
  /** Whether it is in the entry's title, names, everyday questions or place. */
  readonly isTopic: boolean;
}

/** The share of the subject that the entry matches, from 0 to 1. Misspelt words don't count. */
export function coverageOf(subject: readonly SubjectWord[]): number {
  return shareOf(subject, ({ isMatched, isMisspelt }) => isMatched && !isMisspelt);
}

/** Returns a test of whether an entry answers the query, given how it matches the query's subject. */
export function createAnswerTest(query: string): (subject: readonly SubjectWord[]) => boolean {
  const [isName, isSentence] = [asksWhatNameMeans(query), isQuestion(query)];
  return (subject) => {
    // A correction that no other word supports is only a suggestion.
    if (coverageOf(subject) === 0) return false;
    // One other word makes another name: two-phase locking is not two-phase commit.
    if (isName) return subject.length === 1 || (isAbout(subject) && subject.every(fitsName));
    // Bare keywords, such as `cassandra`, ask for any mention.
    return isAbout(subject) || (!isSentence && subject.every(({ isMatched }) => isMatched));
  };
}

function isAbout(subject: readonly SubjectWord[]): boolean {
  return (
    subject.every(({ isRare, isMatched }) => isMatched || !isRare) &&
    shareOf(subject, ({ isMatched }) => isMatched) >= MATCHED_SHARE_MIN &&
    shareOf(subject, ({ isTopic }) => isTopic) >= TOPIC_SHARE_MIN
  );
}

function fitsName({ term, isTopic }: SubjectWord): boolean {
  return isTopic || isProtocol(term);
}

function shareOf(subject: readonly SubjectWord[], counts: (word: SubjectWord) => boolean): number {
  const importanceOf = (words: readonly SubjectWord[]): number => sum(words.map(({ importance }) => importance));
  return importanceOf(subject.filter(counts)) / importanceOf(subject);
}
