import handlebars from 'handlebars';
import { readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { build, type BuildOptions, type Plugin } from 'esbuild';
import type { Task } from '../../../../grading/results/model.ts';
import { archivePlugin } from '../../../../grading/workbook/archive.ts';
import { rewordedTestsOf } from '../../../../grading/workbook/reworded-tests.ts';
import { BROWSER_BUILD } from '../../../../learning/report/html/inline-bundle.ts';
import { TEMPLATE_OPTIONS } from '../../../../learning/report/html/template-options.ts';
import { browserAliases } from '../browser-aliases.ts';
import type { SiteSource } from './site-source.ts';

/** Imports a template as a function. It is compiled here, because the pages' security policy forbids `eval`. */
const handlebarsPlugin: Plugin = {
  name: 'handlebars',
  setup: (build) => {
    build.onLoad({ filter: /\.hbs$/ }, async ({ path }) => {
      const code = handlebars.precompile(await readFile(path, 'utf8'), TEMPLATE_OPTIONS) as string;
      return { contents: `import runtime from 'handlebars/runtime.js';\nexport default runtime.template(${code});` };
    });
  },
};

/** Bundles minified ES modules for the browser. Returns their text by file name. */
export async function bundleForSite(
  { root, workbook, tasks = [] }: Pick<SiteSource, 'root' | 'workbook'> & Partial<SiteSource>,
  { plugins = [], ...options }: BuildOptions,
): Promise<Readonly<Record<string, string>>> {
  const outdir = join(root, 'assets');
  const { outputFiles } = await build({
    absWorkingDir: root,
    outdir,
    ...BROWSER_BUILD,
    format: 'esm',
    ...options,
    write: false,
    plugins: [...plugins, handlebarsPlugin, browserAliases(root), archivePlugin(workbook), publishedNamesPlugin(tasks)],
  });
  return Object.fromEntries(outputFiles.map(({ path, text }) => [relative(outdir, path), text]));
}

/** Keeps the names of withheld tests out of the table that migrates stored results. */
function publishedNamesPlugin(tasks: readonly Task[]): Plugin {
  return {
    name: 'published-names',
    setup(bundler) {
      bundler.onLoad({ filter: /reworded-tests\.json$/ }, () => ({
        contents: JSON.stringify(rewordedTestsOf(tasks)),
        loader: 'json',
      }));
    },
  };
}
