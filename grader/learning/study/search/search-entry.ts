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
