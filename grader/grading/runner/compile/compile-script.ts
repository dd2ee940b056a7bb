import { transform } from 'esbuild';
import { escapeForCompartment, hasCensoredText } from './escape-for-compartment.ts';
import { HARNESS_NAME } from './harness-name.ts';
import { inlineSourceMap } from './source-map.ts';
import { NODE_TARGET } from '../../../base/node-version.js';

/** A module that Node.js imports, or a script that an isolated process evaluates. */
export type CompiledForm = 'module' | 'script';

/** A compiled file for evaluation in an isolated process. It assigns its exports to `$exports`. */
export interface CompiledScript {
  readonly code: string;
  /** Source map, as JSON text. */
  readonly map: string;
  /** Whether concurrent runs can share one evaluation of the script. */
  readonly isStateless?: boolean;
}

/** Generates the `#harness` module for scripts, which exports these names from that variable. */
export function harnessShimSource(names: readonly string[]): string {
  return `export const { ${names.join(', ')} } = ${HARNESS_NAME};\n`;
}

/** Converts a compiled module to a script that can't import anything. */
export async function toScript(module: string, map: string, name: string): Promise<CompiledScript> {
  const script = await transform(inlineSourceMap({ code: module, map }), {
    loader: 'js',
    format: 'iife',
    globalName: '$exports',
    supported: {
      // Turns `import()` into a call of `require`, which is unavailable in isolation.
      'dynamic-import': false,
      // Turns templates into strings, which can be escaped.
      'template-literal': !hasCensoredText(module),
    },
    platform: 'node',
    target: NODE_TARGET,
    charset: 'utf8',
    legalComments: 'none',
    sourcemap: 'external',
    sourcefile: name,
    logLevel: 'silent',
  });
  return { code: escapeForCompartment(script.code), map: script.map };
}
