import { readGlossaryNames } from '../../../../learning/study/glossary.ts';
import { cardEntry } from '../../../../learning/study/search/card-search.ts';
import { pageEntries } from '../../../../learning/study/search/page-entries.ts';
import type { BookEntry } from '../../../../learning/study/search/search-entry.ts';
import { GLOSSARY_NAMES_ASSET, SEARCH_ASSET, type SiteEntry } from '../../site/search/search-data.ts';
import { SECTIONS } from './navigation.ts';
import type { Documents } from './read-documents.ts';
import { readSiteQuestions } from './study-assets.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

/** The anchor of a page's start. */
const CONTENT = 'content';

/** The pages that have no Markdown, by path, with the words by which visitors look for them. */
const APP_NAMES: Readonly<Record<string, readonly string[]>> = {
  'play/': ['play', 'playground', 'visualization'],
  'puzzles/': ['puzzles'],
  'quiz/': ['quiz', 'exam', 'test myself'],
  'interview/': ['interview', 'cards', 'flashcards', 'rehearse'],
  'comparisons/': ['comparisons'],
};

const WORK_PAGE: SiteEntry = {
  link: `work/#${CONTENT}`,
  title: 'Your work',
  names: ['your work', 'download', 'export', 'import', 'upload', 'hand in'],
  text: 'Download your code and progress, to keep them or to continue elsewhere.',
};

export async function searchAssets(source: SiteSource, documents: Documents): Promise<SiteFiles> {
  return {
    [SEARCH_ASSET]: JSON.stringify(await searchEntries(source, documents)),
    [GLOSSARY_NAMES_ASSET]: JSON.stringify(await readGlossaryNames(source.workbook)),
  };
}

/** Returns the entries that the terminal searches, with their links, and the site's own pages. */
export async function searchEntries(source: SiteSource, { sources }: Documents): Promise<readonly SiteEntry[]> {
  const sections = sources.flatMap(({ file, path, markdown }) =>
    pageEntries(file, markdown).map((entry) => withLink(entry, `${path}#${entry.anchor || CONTENT}`)),
  );
  const cards = (await readSiteQuestions(source)).map((card) =>
    withLink(cardEntry(card), `interview/?search=${encodeURIComponent(card.slug)}`),
  );
  return [...sections, ...cards, ...appEntries(), WORK_PAGE];
}

function appEntries(): readonly SiteEntry[] {
  return SECTIONS.flatMap(({ pages }) => pages).flatMap(({ path, title, description }) => {
    const names = APP_NAMES[path];
    return names ? { link: `${path}#${CONTENT}`, title, names, text: description } : [];
  });
}

/** Replaces an entry's location in the workbook by its location on the site. */
function withLink(
  { kind: _kind, file: _file, anchor: _anchor, line: _line, ...entry }: BookEntry,
  link: string,
): SiteEntry {
  return { ...entry, link };
}
