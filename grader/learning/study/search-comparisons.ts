import type { Comparison } from './comparison.ts';
import { createSearch } from './search/create-search.ts';
import { isQuestion, subjectOf } from './search/is-question.ts';
import type { GlossaryNames } from './search/search-entry.ts';
import { correctTypo } from '../../base/text/typos.ts';
import { isJoiningWord, keyOf, wordsOf } from './search/words.ts';

/** Finds comparisons by exact name or title, or else by what they compare. Returns a message if none matches. */
export function searchComparisons(
  topic: string,
  comparisons: readonly Comparison[],
  glossary: GlossaryNames = [],
): readonly Comparison[] | string {
  const named = comparisons.filter((comparison) => isNamed(comparison, topic));
  if (named.length > 0) return named;
  const query = wordsOf(topic)
    .filter((word) => !isJoiningWord(word))
    .join(' ');
  // The cells are not searched, because they mention much that the table doesn't compare.
  const subjects = comparisons.map((comparison) => ({ comparison, title: subjectsOf(comparison) }));
  const introduced = subjects.map((entry) => ({ ...entry, text: entry.comparison.before }));
  const direct = createSearch(subjects)(query).hits.filter(({ hasAllWords }) => hasAllWords);
  const hits =
    direct.length > 0
      ? direct
      : createSearch(introduced, glossary)(query).hits.filter(({ coverage }) => coverage === 1);
  if (hits.length > 0) return comparisons.filter((one) => hits.some(({ entry }) => entry.comparison === one));
  const names = comparisons.flatMap((comparison) => [comparison.name, ...wordsOf(subjectsOf(comparison))]);
  const suggestion = correctTypo(topic, names);
  const hint = suggestion === null ? '`npx grade compare` lists them all.' : `Did you mean \`${suggestion}\`?`;
  return `There is no comparison about \`${topic}\`. ${hint}`;
}

/** Whether the topic is a sentence that merely shares words with the comparisons that it found. */
export function isComparisonGuess(topic: string, found: readonly Comparison[]): boolean {
  const isPartOfTitle = ({ title }: Comparison): boolean => keyOf(title).includes(keyOf(topic));
  return (
    isQuestion(subjectOf(topic)) && !found.some((comparison) => isNamed(comparison, topic) || isPartOfTitle(comparison))
  );
}

function isNamed({ name, title }: Comparison, topic: string): boolean {
  return [name, title].map(keyOf).includes(keyOf(topic));
}

function subjectsOf({ name, title, columns }: Comparison): string {
  return [name, title, ...columns].join(' ');
}
