import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import { createOutcomeFilter, withoutNamesInCode } from '../../../../teaching/handout/withheld-names.ts';
import {
  loadCatalogue,
  type Catalogue,
  type LoadedChecklistItem,
} from '../../../../grading/diagnosis/load-mistakes.ts';
import type { ManifestTest } from '../../../../grading/results/model.ts';
import { hasNameOrTitle } from '../../../../grading/results/test-title.ts';
import { LANGUAGE_WORKER, mistakesAsset, TYPES_ASSET } from '../../site/language/language-data.ts';
import { bundleForSite } from './bundle-for-site.ts';
import { collectTypes } from './collect-types.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

/** Builds the language worker, the types that it needs, and a module with the mistakes of each task. */
export async function languageAssets(source: SiteSource): Promise<SiteFiles> {
  const [worker, mistakes] = await Promise.all([bundleWorker(source), mistakeAssets(source)]);
  return { ...worker, ...mistakes, [TYPES_ASSET]: JSON.stringify(collectTypes(source)) };
}

function bundleWorker(source: SiteSource): Promise<SiteFiles> {
  return bundleForSite(source, {
    entryPoints: { [LANGUAGE_WORKER.replace(/\.js$/, '')]: 'grader/apps/web/site/language/worker.ts' },
    splitting: true,
    chunkNames: 'language-[hash]',
    // TypeScript must not take the simulator's `process` shim for Node.js.
    define: { 'process.browser': 'true' },
    plugins: [compilerPlugin(source.root)],
  });
}

/** The list of all the standard library's types in ts-morph: 3 MB, of which the types asset has the few that are needed. */
const EMBEDDED_LIBRARY = /^const libFiles = \[\{$.*?^ {4}\}\];$/ms;

function compilerPlugin(root: string): Plugin {
  return {
    name: 'compiler-for-browser',
    setup: (setup) => {
      setup.onResolve({ filter: /\/with-timeout\.ts$/ }, () => ({
        path: join(root, 'grader/apps/web/shims/with-timeout.ts'),
      }));
      setup.onLoad({ filter: /ts-morph-common\.js$/ }, async ({ path }) => ({
        contents: (await readFile(path, 'utf8')).replace(EMBEDDED_LIBRARY, 'const libFiles = [];'),
      }));
    },
  };
}

export async function mistakeAssets(source: SiteSource): Promise<SiteFiles> {
  const all = await loadCatalogue(source.workbook);
  const assets = source.tasks.map(async ({ id, manifest }) => {
    const isForTask = ({ task }: { readonly task: string | null }): boolean => task === null || task === id;
    const catalogue = {
      mistakes: all.mistakes
        .filter(isForTask)
        .map((one) => source.adaptedMistakes?.find(({ id }) => id === one.id) ?? one),
      checklist: checklistForTests(all.checklist.filter(isForTask), manifest.tests),
    };
    return [mistakesAsset(id), await bundleCatalogue(source, catalogue)] as const;
  });
  return Object.fromEntries(await Promise.all(assets));
}

/** Leaves out the names of withheld tests, and the items that concern only those tests. */
function checklistForTests(
  checklist: readonly LoadedChecklistItem[],
  published: readonly ManifestTest[],
): readonly LoadedChecklistItem[] {
  const isPublished = (key: string): boolean => published.some((test) => hasNameOrTitle(test, key));
  return checklist
    .map((item) => (item.tests ? { ...item, tests: item.tests.filter(isPublished) } : item))
    .filter(({ tests }) => tests?.length !== 0);
}

/** Returns a module that exports the catalogue's fields. */
async function bundleCatalogue(source: SiteSource, { mistakes, checklist }: Catalogue): Promise<string> {
  const withoutWithheld = createOutcomeFilter(source.withheldNames);
  const entries = mistakes.map(
    ({ task, file, added, outcomes }, i) =>
      `{ ...m${i}, ...${JSON.stringify({ task, file, added, outcomes: outcomes?.map(withoutWithheld) })} }`,
  );
  const contents = [
    ...mistakes.map(({ file }, i) => `import { mistake as m${i} } from ${JSON.stringify(`./${file}`)};`),
    `export const mistakes = [${entries.join(', ')}];`,
    `export const checklist = ${JSON.stringify(checklist)};`,
  ].join('\n');
  const files = await bundleForSite(source, { stdin: { contents, resolveDir: source.workbook }, tsconfigRaw: {} });
  return withoutNamesInCode(Object.values(files).join(''), source.withheldNames);
}
