import { asksForDefinition } from './is-question.ts';
import type { KeywordMatches } from './keyword-matches.ts';
import { askedNameOf, questionKindOf } from './question-kind.ts';
import type { SearchEntry } from './search-entry.ts';
import { isProtocol, shortFormsOf, termsOf } from './terms.ts';
import { keyOf, wordsOf } from './words.ts';

/** The start of a title names its entry only if it has this many words. */
const TITLE_START_WORDS_MIN = 5;

/** Ranks the entries that the query names first, because a common word such as “term” gives its definition a low score. */
export function createNameRanking(query: string, matches: readonly KeywordMatches[]): (entry: SearchEntry) => number {
  const key = keyOf(query);
  const isLong = wordsOf(query).length >= TITLE_START_WORDS_MIN;
  const subjects = subjectsOf(query, matches).map((terms) => terms.join());
  const protocols = matches.filter(({ keyword }) => isProtocol(keyword.term));
  return (entry) => {
    const { title, names = [] } = entry;
    const keys = names.map(keyOf);
    // A name such as `round` means something else in each protocol.
    const defined = protocols.every(({ byEntry }) => byEntry.has(entry))
      ? names.map((name) => termsOf(name).join())
      : [];
    const tiers = [
      keys[0] === key,
      keys.includes(key) && keyOf(title).includes(key),
      keys.includes(key),
      keyOf(title) === key,
      isLong && keyOf(title).startsWith(key),
      ...subjects.flatMap((subject) => [defined[0] === subject, defined.includes(subject)]),
    ];
    return [...tiers, true].indexOf(true);
  };
}

/** Returns the names whose definition the query may ask for, the most exact first. */
function subjectsOf(query: string, matches: readonly KeywordMatches[]): readonly (readonly string[])[] {
  if (questionKindOf(query) === 'design') return [];
  const terms = matches.map(({ keyword }) => keyword.term);
  const asked = askedNameOf(query);
  if (asked) return [terms, ...shortFormsOf(asked.terms)];
  return asksForDefinition(query) ? [terms] : [];
}
