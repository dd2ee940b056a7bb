/** The asset with all entries. */
export const SEARCH_ASSET = 'search.json';

/** A page's section, a term of the glossary or a member of `ctx`. */
export interface SearchEntry {
  /** Relative to the site's root, with an anchor. */
  readonly link: string;
  readonly title: string;
  /** The page or section that contains it. Empty for the start of a page. */
  readonly place: string;
  /** What the entry defines: its main name, and then synonyms. Empty for a section of prose. */
  readonly names: readonly string[];
  readonly text: string;
}
