import { join, relative } from 'node:path';
import { build, type BuildOptions } from 'esbuild';
import { browserAliases } from '../browser-aliases.ts';
import { BROWSER_TARGET } from '../../../support/browser-target.ts';
import { JSX_OPTIONS } from '../../../support/jsx-options.ts';
import { archivePlugin } from '../../../workbook/archive.ts';
import { handlebarsPlugin } from './handlebars-plugin.ts';
import type { SiteSource } from './site-source.ts';

/** Bundles minified ES modules for the browser. Returns their text by file name. */
export async function bundleForSite(
  { root, workbook }: Pick<SiteSource, 'root' | 'workbook'>,
  { plugins = [], ...options }: BuildOptions,
): Promise<Readonly<Record<string, string>>> {
  const outdir = join(root, 'assets');
  const { outputFiles } = await build({
    absWorkingDir: root,
    outdir,
    bundle: true,
    format: 'esm',
    target: BROWSER_TARGET,
    minify: true,
    charset: 'utf8',
    logLevel: 'silent',
    ...JSX_OPTIONS,
    ...options,
    write: false,
    plugins: [...plugins, handlebarsPlugin, browserAliases(root), archivePlugin(workbook)],
  });
  return Object.fromEntries(outputFiles.map(({ path, text }) => [relative(outdir, path), text]));
}
