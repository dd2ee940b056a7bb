import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { referencesIn } from '../../workbook/solutions.ts';
import { archivePlugin } from '../../workbook/archive.ts';
import { harnessShimSource } from './compile-script.ts';
import type { SubmissionTarget } from './compile-submission.ts';
import { NODE_TARGET } from '../../../base/node-version.js';

/** Compiles every reference solution. Returns the output URLs by task id. */
export async function compileReferences(
  root: string,
  folder: string,
  { form, harness }: Pick<SubmissionTarget, 'form' | 'harness'>,
): Promise<Readonly<Record<string, string>>> {
  const entries = Object.fromEntries(referencesIn(root));
  await build({
    entryPoints: entries,
    outdir: join(folder, 'references'),
    outExtension: { '.js': '.mjs' },
    bundle: true,
    platform: 'node',
    target: NODE_TARGET,
    logLevel: 'silent',
    ...(form === 'module'
      ? { format: 'esm', sourcemap: 'inline', plugins: [archivePlugin(root), harnessByUrl(harness.file)] }
      : { format: 'iife', globalName: '$exports', plugins: [archivePlugin(root), harnessByName(harness.names)] }),
  });
  return Object.fromEntries(
    Object.keys(entries).map((name) => [name, pathToFileURL(join(folder, 'references', `${name}.mjs`)).href]),
  );
}

/** For ES modules: resolves `#harness` to the URL of the compiled harness. */
function harnessByUrl(harness: string): Plugin {
  return {
    name: 'harness-by-url',
    setup: (setup) => {
      setup.onResolve({ filter: /^#harness$/ }, () => ({ path: pathToFileURL(harness).href, external: true }));
    },
  };
}

/**
 * For sandboxed scripts, which can't import: replaces `#harness` with a shim that reads these names from a variable.
 */
function harnessByName(names: readonly string[]): Plugin {
  return {
    name: 'harness-by-name',
    setup: (setup) => {
      setup.onResolve({ filter: /^#harness$/ }, ({ path }) => ({ path, namespace: 'harness' }));
      setup.onLoad({ filter: /.*/, namespace: 'harness' }, () => ({
        contents: harnessShimSource(names),
        loader: 'js',
      }));
    },
  };
}
