import type { Comparison } from './comparison.ts';
import { correctTypo, keywordsOf, mentions, wordsOf } from './words.ts';

/**
 * Finds comparisons by exact name or title, or else by keywords in the name, title or columns. Returns a message for
 * the user if none matches.
 */
export function searchComparisons(topic: string, comparisons: readonly Comparison[]): readonly Comparison[] | string {
  const phrase = wordsOf(topic).join(' ');
  const keywords = keywordsOf(topic);
  const exactMatches = comparisons.filter(({ name, title }) =>
    [name, title].some((text) => wordsOf(text).join(' ') === phrase),
  );
  const found =
    exactMatches.length > 0
      ? exactMatches
      : comparisons.filter((comparison) => mentions(searchableText(comparison), keywords));
  if (found.length > 0) return found;
  const names = comparisons.flatMap((comparison) => [comparison.name, ...wordsOf(searchableText(comparison))]);
  const suggestion = correctTypo(topic, names);
  const hint = suggestion === null ? '`npx grade compare` lists them all.' : `Did you mean \`${suggestion}\`?`;
  return `There is no comparison about \`${topic}\`. ${hint}`;
}

function searchableText({ name, title, columns }: Comparison): string {
  return [name, title, ...columns].join(' ');
}
