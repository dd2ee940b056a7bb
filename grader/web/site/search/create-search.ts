import MiniSearch, { type SearchResult } from 'minisearch';
import type { SearchEntry } from './search-entry.ts';

export interface SearchHit extends SearchEntry {
  /** The entry's words that matched, in lower case. They consist of letters and digits. */
  readonly terms: readonly string[];
  /** Whether it matches only another spelling of the query. */
  readonly isApproximate: boolean;
}

/** Returns the entries that have all words of the query, best first. */
export type Search = (query: string) => readonly SearchHit[];

const TYPOS_MAX = 2;

export function createSearch(entries: readonly SearchEntry[]): Search {
  const index = new MiniSearch({
    fields: ['title', 'names', 'place', 'text'],
    tokenize: wordsOf,
    // Both “matchindex” and “match index” must find `matchIndex`.
    processTerm: (word) => [...new Set([word, ...word.split(/(?<=\p{Ll})(?=\p{Lu})/u)])].map(keyOf),
    searchOptions: { processTerm: keyOf, combineWith: 'AND', prefix: true, boost: { title: 4, names: 2 } },
  });
  index.addAll(entries.map((entry, id) => ({ ...entry, id, names: [...entry.names, ...entry.names.map(keyOf)] })));
  const find = (query: string, typos: number): readonly SearchHit[] => {
    const results = index.search(query, { fuzzy: (word) => word.length > 3 && typos });
    if (results.length === 0 && typos < TYPOS_MAX) return find(query, typos + 1);
    const toHit = ({ id, terms }: SearchResult): SearchHit => ({
      ...(entries[id as number] as SearchEntry),
      terms,
      isApproximate: typos > 0,
    });
    return results.map(toHit).sort((a, b) => rankOf(a, query) - rankOf(b, query));
  };
  return (query) => find(query, 0);
}

/** Exact names come first, because a common word such as “term” gives its own definition a low score. */
function rankOf({ title, names, terms }: SearchHit, query: string): number {
  const [key, keys] = [keyOf(query), names.map(keyOf)];
  // What a misspelt or unfinished query may stand for.
  const corrections = wordsOf(query).length === 1 ? terms : [terms.join('')];
  const tiers = [keys[0] === key, keys.includes(key), keyOf(title) === key, corrections.includes(keys[0] ?? '')];
  return [...tiers, true].indexOf(true);
}

function wordsOf(text: string): string[] {
  return text.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Ignores case, spaces and punctuation. */
function keyOf(text: string): string {
  return wordsOf(text).join('').toLowerCase();
}
