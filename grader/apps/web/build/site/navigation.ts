import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { COMPARISONS } from './read-documents.ts';
import { linkBetween } from './site-paths.ts';

interface ListedPage {
  readonly path: string;
  readonly title: string;
  readonly description: string;
  /** Set if the header must not highlight the page's section, because readers reach the page from the home page. */
  readonly highlightsNoSection?: true;
}

interface Section {
  readonly path: string;
  readonly title: string;
  readonly pages: readonly ListedPage[];
}

export interface HeaderLink {
  readonly text: string;
  readonly link: string;
  /** The value of `aria-current`: `page` on the linked page, `true` on a page of its section, and otherwise empty. */
  readonly current: string;
}

/** The header's links that lead to a list of pages. */
export const SECTIONS: readonly Section[] = [
  {
    path: 'practice/',
    title: 'Practice',
    pages: [
      {
        path: 'interview-route/',
        title: 'Ten days to an interview',
        description: 'What to read, write and practise, in one hour a day.',
      },
      {
        path: 'play/',
        title: 'Play',
        description: 'Control a cluster that runs your code: lose messages and crash servers.',
      },
      { path: 'puzzles/', title: 'Puzzles', description: 'Each puzzle has a bug. Find the events that expose it.' },
      { path: 'quiz/', title: 'Quiz', description: 'Solve new questions each time, and have your answers checked.' },
      {
        path: 'interview/',
        title: 'Interview practice',
        description: 'Answer questions, and repeat those that you forget.',
      },
    ],
  },
  {
    path: 'reference/',
    title: 'Reference',
    pages: [
      {
        path: 'introduction/',
        title: 'Introduction',
        description: 'What consensus is, and how the tasks work. Start here.',
        highlightsNoSection: true,
      },
      {
        path: 'production/',
        title: 'Consensus in production',
        description: 'Placement, timeouts, slow disks and recovery, and when to use something else.',
      },
      { path: 'glossary/', title: 'Glossary', description: 'Look up a term, or a rule that the grader names.' },
      {
        path: 'ctx/',
        title: TEXT.ctxReference,
        description: 'The network, disk and clock, which your functions reach through their parameter ctx.',
      },
      { path: COMPARISONS, title: 'Comparisons', description: 'Concepts that are easy to confuse, side by side.' },
    ],
  },
];

const HEADER: readonly Section[] = [
  { path: '', title: 'Tasks', pages: [] },
  ...SECTIONS,
  { path: 'work/', title: 'Your work', pages: [] },
];

export function headerLinks(currentPath: string): readonly HeaderLink[] {
  return HEADER.map(({ path, title, pages }) => {
    const isInSection = pages.some((page) => !page.highlightsNoSection && currentPath.startsWith(page.path));
    return {
      text: title,
      link: linkBetween(currentPath, path),
      current: path === currentPath ? 'page' : isInSection ? 'true' : '',
    };
  });
}
