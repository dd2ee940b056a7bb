import type { SearchEntry } from './search-entry.ts';
import { termsOf } from './terms.ts';

const SENTENCES_PER_PASSAGE = 2;

/** The parts of an entry that can answer a query on their own, each as its terms. */
export interface EntryParts {
  /** The title, and each question that the entry answers. */
  readonly headings: readonly (readonly string[])[];
  /** What the entry is about: its headings, names and place. */
  readonly topics: readonly (readonly string[])[];
  /** Each run of neighbouring sentences, after the title. */
  readonly passages: readonly (readonly string[])[];
}

export function partsOf(entry: SearchEntry): EntryParts {
  const { title, names = [], place = '', askedAs = '', text = '', answer = '' } = entry;
  const titleTerms = termsOf(title);
  const questions = sentencesOf(askedAs).map(termsOf);
  const sentences = sentencesOf(`${text} ${answer}`).map(termsOf);
  const runs = sentences.map((_, i) => sentences.slice(i, i + SENTENCES_PER_PASSAGE).flat());
  return {
    headings: [titleTerms, ...questions],
    topics: [titleTerms, ...questions, ...[...names, place].map(termsOf)],
    passages: [...runs, ...questions].map((terms) => [...titleTerms, ...terms]),
  };
}

export function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.?!])\s/);
}

export function hasPhrase(terms: readonly string[], phrase: readonly string[]): boolean {
  return terms.some((_, start) => phrase.every((term, i) => terms[start + i] === term));
}
