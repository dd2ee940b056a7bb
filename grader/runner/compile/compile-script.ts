import { transform } from 'esbuild';

/** A module that Node.js imports, or a script that an isolated process evaluates. */
export type CompiledForm = 'module' | 'script';

/** A compiled file for evaluation in an isolated process. It assigns its exports to `$exports`. */
export interface CompiledScript {
  readonly code: string;
  /** Source map, as JSON text. */
  readonly map: string;
}

/** The variable through which a script receives the harness. */
export const HARNESS_NAME = '$harness';
/** The variable in which a compiled loop counts its iterations, and the exports of `#harness` that limit them. */
export const COUNTER_NAME = '$iteration';
export const COUNT_ITERATION = '$countIteration';
export const COUNT_COPY = '$countCopy';

/** Generates the `#harness` module for scripts, which exports these names from that variable. */
export function harnessShimSource(names: readonly string[]): string {
  return `export const { ${names.join(', ')} } = ${HARNESS_NAME};\n`;
}

/** Converts a compiled module to a script that can't import anything. */
export async function toScript(module: string, map: string, name: string): Promise<CompiledScript> {
  const inlined = `//# sourceMappingURL=data:application/json;base64,${Buffer.from(map).toString('base64')}\n`;
  const script = await transform(module + inlined, {
    loader: 'js',
    format: 'iife',
    globalName: '$exports',
    // Turns `import()` into a call of `require`, which is unavailable in isolation.
    supported: { 'dynamic-import': false },
    platform: 'node',
    target: 'node20',
    charset: 'utf8',
    legalComments: 'none',
    sourcemap: 'external',
    sourcefile: name,
    logLevel: 'silent',
  });
  return { code: escapeForCompartment(script.code), map: script.map };
}

/**
 * An SES compartment rejects source that resembles an import or an HTML comment, even inside a literal. After
 * compilation these occur only in strings and regular expressions, where a hex escape is equivalent.
 */
function escapeForCompartment(code: string): string {
  return code
    .replaceAll(/\bimport(?=\s*(?:\(|\/[/*]))/g, '\\x69mport')
    .replaceAll('<!--', '\\x3c!--')
    .replaceAll('-->', '-\\x2d>');
}
