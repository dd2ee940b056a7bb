import { build } from 'esbuild';
import { BROWSER_TARGET } from '../../../base/browser-target.ts';

/** Minifies a self-contained module, as the hand-out and the site do with the references. Empty if it is invalid. */
export async function minifyModule(source: string): Promise<string> {
  const built = await build({
    stdin: { contents: source, loader: 'ts' },
    write: false,
    bundle: true,
    minify: true,
    charset: 'utf8',
    format: 'esm',
    target: BROWSER_TARGET,
    logLevel: 'silent',
    external: ['#harness'],
  }).catch(() => null);
  return built?.outputFiles[0]?.text ?? '';
}
