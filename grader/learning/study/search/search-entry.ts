import { termsOf } from './terms.ts';

/** Something that the search can find. All its text is plain. */
export interface SearchEntry {
  readonly title: string;
  /** The page or section that contains it. */
  readonly place?: string;
  /** What the entry defines: its main name, and then other names. */
  readonly names?: readonly string[];
  /** Questions in other words that it answers. Never shown. */
  readonly askedAs?: string;
  /** The text that a result may quote. */
  readonly text?: string;
  /** Searched but never quoted, because it answers a trap or a question. */
  readonly answer?: string;
  /** An overview ranks higher than other entries with the same words, and a detail lower. */
  readonly level?: 'overview' | 'detail' | undefined;
}

/** An entry, and where the workbook has it. */
export interface BookEntry extends SearchEntry {
  readonly kind: 'section' | 'term' | 'comparison' | 'card';
  /** Relative to the workbook. */
  readonly file: string;
  /** The id of its heading, table row or card. Empty for the start of a page. */
  readonly anchor: string;
  /** From 1. A card has none. */
  readonly line?: number;
}

/** For each entry of the glossary, its term and then its other names. */
export type GlossaryNames = readonly (readonly string[])[];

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
