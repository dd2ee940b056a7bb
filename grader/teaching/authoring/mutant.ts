import type { Mutant, UnnamedMutant } from '../../grading/workbook/mutant-types.ts';
import { replaceSnippet } from './snippet.ts';

/** The mutated source, or a message that says why the edits don't apply. */
export type Mutated = { readonly code: string } | { readonly problem: string };

export function mutantName(mutant: Mutant | UnnamedMutant): string {
  return 'mistake' in mutant ? mutant.mistake : mutant.about;
}

/**
 * Applies a mutant's edits to the source of a correct solution. Returns a problem if a snippet doesn't match exactly
 * once or nothing changes.
 */
export async function applyMutant(design: string, mutant: Mutant | UnnamedMutant): Promise<Mutated> {
  const { edits } = mutant;
  const name = mutantName(mutant);
  let code = design;
  for (const { find, replace } of edits) {
    const edited = find === '' ? { code: replace } : await replaceSnippet(code, find, replace);
    if ('occurrences' in edited)
      return {
        problem: `${name}: the snippet must occur once in the code, but occurs ${edited.occurrences} times: ${find}`,
      };
    code = edited.code;
  }
  return code === design ? { problem: `${name}: its edits change nothing` } : { code };
}
