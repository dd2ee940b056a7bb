import type { BuildOptions } from 'esbuild';
import { BROWSER_TARGET, JSX_OPTIONS } from '../../../base/browser-build-options.ts';

/** The options of all scripts and style sheets for browsers. */
export const BROWSER_BUILD = {
  bundle: true,
  target: BROWSER_TARGET,
  minify: true,
  charset: 'utf8',
  logLevel: 'silent',
  ...JSX_OPTIONS,
} as const satisfies BuildOptions;

/** Returns the text of a script or style sheet that a standalone page embeds. */
export async function bundleInline(options: BuildOptions): Promise<string> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({ ...BROWSER_BUILD, format: 'iife', ...options, write: false });
  return outputFiles[0]?.text.trim() ?? '';
}
