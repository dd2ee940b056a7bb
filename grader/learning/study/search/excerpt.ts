import type { SearchHit } from './create-search.ts';
import { sentencesOf } from './passages.ts';
import type { SearchEntry } from './search-entry.ts';
import { termsOf } from './terms.ts';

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
