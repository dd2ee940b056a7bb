import type { Plugin } from 'esbuild';
import { NODE_TARGET } from '../node-version.js';

/** Bundles TypeScript source and its imports in memory. Returns an importable `data:` URL. */
export async function bundleToDataUrl(root: string, contents: string, plugin: Plugin): Promise<string> {
  // Imported lazily: most commands load this module, but few need esbuild.
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: root, loader: 'ts' },
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    write: false,
    logLevel: 'silent',
    tsconfigRaw: {},
    absWorkingDir: root,
    plugins: [plugin],
  });
  return `data:text/javascript;base64,${Buffer.from(outputFiles[0]?.text ?? '').toString('base64')}`;
}
