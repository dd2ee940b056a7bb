import { appendFileSync, cpSync, realpathSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { toolkitIn } from '../grading/runner/toolkit.ts';
import { emptyWorkbook, type FixtureWorkbook } from './workbook.ts';

/**
 * Creates a workbook with its own copy of the grader, and appends `exportLine` to its list of protocols. `addFiles`
 * runs before that grader is built.
 */
export async function workbookWithProtocol(
  exportLine: string,
  addFiles?: (book: FixtureWorkbook) => void,
): Promise<FixtureWorkbook> {
  const book = emptyWorkbook();
  const grader = join(book.root, 'grader');
  const real = realpathSync(grader);
  rmSync(grader);
  cpSync(real, grader, { recursive: true, filter: (path) => !relative(real, path).includes('node_modules') });
  appendFileSync(join(grader, 'protocols/all.ts'), `${exportLine}\n`);
  addFiles?.(book);
  const { findBundle } = (await import(pathToFileURL(join(grader, 'bin/bundle.js')).href)) as {
    findBundle: (root: string) => Promise<string>;
  };
  const bundle = await findBundle(book.root);
  return { ...book, bundle, toolkit: toolkitIn(bundle), cli: join(bundle, 'cli.js') };
}
