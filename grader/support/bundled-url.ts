import type { Plugin } from 'esbuild';

/** Bundles TypeScript in memory, with all that it imports: what comes back can be imported. */
export async function bundledUrl(root: string, contents: string, plugin: Plugin): Promise<string> {
  // Every command with options knows this file, and few need the compiler.
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: root, loader: 'ts' },
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    write: false,
    logLevel: 'silent',
    tsconfigRaw: {},
    absWorkingDir: root,
    plugins: [plugin],
  });
  return `data:text/javascript;base64,${Buffer.from(outputFiles[0]?.text ?? '').toString('base64')}`;
}
