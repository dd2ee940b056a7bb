import { questionKindOf, type QuestionKind } from './question-kind.ts';
import { termsOf } from './terms.ts';

/** Something that the search can find. All its text is plain. */
export interface SearchEntry {
  readonly title: string;
  /** The page or section that contains it. */
  readonly place?: string;
  /** What the entry defines: its main name, and then other names. */
  readonly names?: readonly string[];
  /** The terms that its text introduces, in bold. */
  readonly introduces?: readonly string[];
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

/** An entry's title, or a question that it answers. */
export interface Heading {
  readonly terms: readonly string[];
  readonly kind: QuestionKind;
}

/** The parts of an entry that can answer a query on their own, each as its terms. */
export interface EntryParts {
  readonly title: Heading;
  /** The everyday questions, which the reader never sees. */
  readonly questions: readonly Heading[];
  /** Its names, and the terms that it introduces. */
  readonly names: readonly (readonly string[])[];
  readonly place: readonly string[];
  /** Its text and answer. */
  readonly body: readonly string[];
  /** Each run of neighbouring sentences, after the title. */
  readonly passages: readonly (readonly string[])[];
}

export function partsOf(entry: SearchEntry): EntryParts {
  const { names = [], introduces = [], place = '', askedAs = '', text = '', answer = '' } = entry;
  const title = headingOf(entry.title);
  const questions = sentencesOf(askedAs).map(headingOf);
  const sentences = sentencesOf(`${text} ${answer}`).map(termsOf);
  const runs = sentences.map((_, i) => sentences.slice(i, i + SENTENCES_PER_PASSAGE).flat());
  return {
    title,
    questions,
    names: [...names, ...introduces].map(termsOf),
    place: termsOf(place),
    body: sentences.flat(),
    passages: runs.map((terms) => [...title.terms, ...terms]),
  };
}

function headingOf(text: string): Heading {
  return { terms: termsOf(text), kind: questionKindOf(text) };
}

export function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.?!])\s/);
}

export function hasPhrase(terms: readonly string[], phrase: readonly string[]): boolean {
  return terms.some((_, start) => phrase.every((term, i) => terms[start + i] === term));
}
