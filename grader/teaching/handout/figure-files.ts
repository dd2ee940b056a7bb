import { posix } from 'node:path';

const RUN_EXTENSION = '.run.json';

/** Matches the lessons' figures, and the runs that they were drawn from. */
export const FIGURE_FILES = `tasks/figures/*{.svg,${RUN_EXTENSION}}`;

/** Returns the path of the file that has a figure's runs, as `NamedDiagram[]`. Not every figure has one. */
export function runFileOf(figure: string): string {
  return figure.replace(/\.svg$/, RUN_EXTENSION);
}

/** Whether `path` is a figure that none of the pages mentions, or the run file of one. It must not be published. */
export function isUnusedFigureFile(path: string, pageTexts: readonly string[]): boolean {
  if (posix.dirname(path) !== posix.dirname(FIGURE_FILES)) return false;
  const link = `figures/${posix.basename(path).replace(RUN_EXTENSION, '.svg')}`;
  return !pageTexts.some((text) => text.includes(link) || text.includes(encodeURI(link)));
}
