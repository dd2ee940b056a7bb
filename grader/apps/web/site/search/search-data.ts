import type { SearchEntry } from '../../../../learning/study/search/search-entry.ts';

/** The asset with all `SiteEntry`s. */
export const SEARCH_ASSET = 'search.json';
/** The asset with the `GlossaryNames`. The interview page needs them without the entries. */
export const GLOSSARY_NAMES_ASSET = 'glossary-names.json';

export interface SiteEntry extends SearchEntry {
  /** Relative to the site's root. */
  readonly link: string;
}
