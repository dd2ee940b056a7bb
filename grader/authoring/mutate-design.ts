import { readFile } from 'node:fs/promises';
import { parse } from 'acorn';
import { full } from 'acorn-walk';
import { applyMutant, type Mutated } from './mutant.ts';
import type { Mutant, UnnamedMutant } from '../workbook/mutant-types.ts';
import { releasedVersionsOf } from '../workbook/released-designs.ts';

const UNDECLARED_MARKER = '__undeclared__';

/** `original` is the text to which the edits were applied. */
type MutatedDesign = Mutated & { readonly original: string };

/**
 * Applies a mutant to the solution in `file`. A course's mutant may have been written for an earlier text of that
 * solution. If it doesn't fit today's text, it is applied to the newest released text that it fits.
 */
export async function mutateDesign(root: string, file: string, mutant: Mutant | UnnamedMutant): Promise<MutatedDesign> {
  const original = await readFile(file, 'utf8');
  const current = { ...(await applyMutant(original, mutant)), original };
  const versions = await releasedVersionsOf(root, file);
  if (versions.length === 0 || (await fits(current))) return current;
  for (const version of versions) {
    const released = await applyMutant(version, mutant);
    if (await fits(released)) return { ...released, original: version };
  }
  return current;
}

/**
 * Whether the edits applied, and the result compiles and declares every name that it uses. A snippet can still match
 * although its replacement uses a renamed variable, or declares a name that is now taken.
 */
export async function fits(mutated: Mutated): Promise<boolean> {
  if ('problem' in mutated) return false;
  const { transform } = await import('esbuild');
  const compiled = await transform(mutated.code, { loader: 'ts' }).catch(() => undefined);
  if (!compiled) return false;
  // esbuild substitutes a defined name only where no declaration binds it.
  const define: Record<string, string> = {};
  full(parse(compiled.code, { ecmaVersion: 'latest', sourceType: 'module' }), (node) => {
    if (node.type === 'Identifier' && !(node.name in globalThis)) define[node.name] = UNDECLARED_MARKER;
  });
  return !(await transform(compiled.code, { define })).code.includes(UNDECLARED_MARKER);
}
