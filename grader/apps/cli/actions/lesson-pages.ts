import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import glob from 'fast-glob';
import * as v from 'valibot';
import type { Task } from '../../../grading/results/model.ts';
import { WORKBOOK_VERSION } from '../../../grading/results/other-version.ts';
import { writeFileWithParents } from '../../../base/system/replace-file.ts';
import { tryParseJson } from '../../../base/try-parse-json.ts';
import { tryStat } from '../../../base/system/path-lookup.ts';
import type { PagesRequest } from '../../web/build/pages/render-pages.ts';
import { PAGES_FOLDER } from '../../../grading/workbook/lesson-links.ts';
import { taskFolder } from '../../../grading/workbook/task-folders.ts';
import type { CommandContext } from '../command-context.ts';

const REPORT = '.grade/report.html';
const INDEX = `${PAGES_FOLDER}/index.json`;

/** With the tasks' own files, these are all that the report quotes or links to. */
const STUDY_FILES = ['tasks/{README,glossary,interview-route}.md', 'tasks/{comparisons,production}/*.md'];

/** Records the last rendering. `fingerprint` changes with any of the `watched` files. */
const indexSchema = v.object({
  fingerprint: v.string(),
  watched: v.array(v.string()),
  pageFiles: v.array(v.tuple([v.string(), v.string()])),
});

/**
 * Writes the lessons, and the Markdown that they link to, as HTML, unless those pages are up to date. Returns each
 * Markdown file's page, both relative to the workbook. If writing fails, the map is empty.
 */
export async function writeLessonPages(
  { root, toolkit }: Pick<CommandContext, 'root' | 'toolkit'>,
  tasks: readonly Task[],
  reportFile: string,
): Promise<ReadonlyMap<string, string>> {
  try {
    const request: PagesRequest = {
      starts: [
        ...tasks.flatMap(({ id }) => [`${taskFolder(id)}/README.md`, `${taskFolder(id)}/interview.md`]),
        ...(await glob(STUDY_FILES, { cwd: root })).sort(),
      ],
      // A report elsewhere may be moved or deleted.
      report: reportFile === join(root, REPORT) || existsSync(join(root, REPORT)) ? REPORT : null,
    };
    // The compiled grader's path changes with its sources.
    return await updatePages(root, request, [WORKBOOK_VERSION, toolkit.child]);
  } catch {
    // The report then links to the Markdown itself.
    return new Map();
  }
}

async function updatePages(
  root: string,
  request: PagesRequest,
  renderer: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const fingerprintOf = (paths: readonly string[]): string => {
    const versions = paths.map((path) => tryStat(join(root, path))).map((one) => one && [one.size, one.ctimeMs]);
    return createHash('sha256')
      .update(JSON.stringify([renderer, request, versions]))
      .digest('hex');
  };
  const stored = tryParseJson(await readFile(join(root, INDEX), 'utf8').catch(() => ''));
  if (v.is(indexSchema, stored) && stored.fingerprint === fingerprintOf(stored.watched))
    return new Map(stored.pageFiles);
  // Imported on demand because it loads the highlighter.
  const { renderPages } = await import('../../web/build/pages/render-pages.ts');
  const { files, pageFiles, inputs } = await renderPages(root, request);
  await Promise.all(Array.from(files, ([path, text]) => writeFileWithParents(join(root, path), text)));
  for (const path of await glob(`${PAGES_FOLDER}/**/*.html`, { cwd: root, followSymbolicLinks: false }))
    if (!files.has(path)) await rm(join(root, path), { force: true });
  const watched = [...inputs, ...files.keys()];
  const index = { fingerprint: fingerprintOf(watched), watched, pageFiles: [...pageFiles] };
  await writeFileWithParents(join(root, INDEX), `${JSON.stringify(index)}\n`);
  return pageFiles;
}
