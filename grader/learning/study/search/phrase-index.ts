import { wordsOf } from './words.ts';
import type { SearchEntry } from './search-entry.ts';
import { termsOf } from './terms.ts';

// The scores are BM25F's. A phrase is scored like a word, because many names and synonyms have several words.

/** How slowly repetitions stop raising a score: BM25's k1. */
const SATURATION = 1.6;
/** How much a long field's matches are discounted: BM25's b. */
const LENGTH_PENALTY = 0.6;

/** `usualLength` is in terms. */
const FIELDS: readonly { textOf: (entry: SearchEntry) => string; weight: number; usualLength: number }[] = [
  { textOf: ({ title }) => title, weight: 2.2, usualLength: 6 },
  { textOf: ({ names = [] }) => names.slice(1).join(' '), weight: 1.5, usualLength: 6 },
  { textOf: ({ askedAs = '' }) => askedAs, weight: 2.5, usualLength: 12 },
  { textOf: ({ place = '' }) => place, weight: 0.7, usualLength: 6 },
  { textOf: ({ text = '', answer = '' }) => `${text} ${answer}`, weight: 1, usualLength: 60 },
];

const CAPITALIZED_IN_SENTENCE = /(?<=[a-z,] )[A-Z]\w+/g;
const LOWER_CASE = /\b[a-z]\w+/g;

interface Occurrence {
  readonly entry: SearchEntry;
  /** All terms of the field. */
  readonly terms: readonly string[];
  readonly position: number;
  readonly weight: number;
}

/** Finds the entries that have some terms in a row. */
export class PhraseIndex {
  /** The entries' different words, in lower case. */
  readonly words: readonly string[];
  /** The terms that the entries always capitalize, such as those of products. */
  readonly properNames: ReadonlySet<string>;
  readonly #entryCount: number;
  readonly #occurrences = new Map<string, Occurrence[]>();
  readonly #rarities = new Map<string, number>();

  constructor(entries: readonly SearchEntry[]) {
    this.#entryCount = entries.length;
    const text = FIELDS.flatMap(({ textOf }) => entries.map(textOf)).join('\n');
    this.words = [...new Set(wordsOf(text))];
    const termsLike = (pattern: RegExp): Set<string> => new Set(termsOf([...new Set(text.match(pattern))].join(' ')));
    this.properNames = termsLike(CAPITALIZED_IN_SENTENCE).difference(termsLike(LOWER_CASE));
    for (const entry of entries) {
      for (const { textOf, weight, usualLength } of FIELDS) {
        const terms = termsOf(textOf(entry));
        this.#addField(entry, terms, weight / (1 + LENGTH_PENALTY * (terms.length / usualLength - 1)));
      }
    }
  }

  /** Returns how strongly each entry with the phrase is about it, from 0 to 1. */
  find(phrase: readonly string[]): ReadonlyMap<SearchEntry, number> {
    const starts = this.#occurrences.get(phrase[0] ?? '') ?? [];
    return strengthsOf(starts.filter(({ terms, position }) => phrase.every((term, i) => terms[position + i] === term)));
  }

  /** The inverse document frequency, damped because the book's most common words, such as “leader”, still matter. */
  rarityOf(matchCount: number): number {
    return 1 + Math.log((this.#entryCount + 1) / (matchCount + 1));
  }

  rarityOfTerm(term: string): number {
    return this.#rarities.getOrInsertComputed(term, () => this.rarityOf(this.find([term]).size));
  }

  #addField(entry: SearchEntry, terms: readonly string[], weight: number): void {
    for (const [position, term] of terms.entries()) {
      this.#occurrences.getOrInsertComputed(term, () => []).push({ entry, terms, position, weight });
    }
  }
}

function strengthsOf(occurrences: readonly Occurrence[]): ReadonlyMap<SearchEntry, number> {
  const counts = new Map<SearchEntry, number>();
  for (const { entry, weight } of occurrences) counts.set(entry, (counts.get(entry) ?? 0) + weight);
  for (const [entry, count] of counts) counts.set(entry, count / (count + SATURATION));
  return counts;
}
