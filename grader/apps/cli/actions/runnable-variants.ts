import type { Variant } from '../../../teaching/authoring/variant.ts';
import { sandboxedHost } from '../../../grading/isolate/sandbox.ts';
import type { CommandContext } from '../command-context.ts';

/** If this machine has no sandbox, leaves out the files of mutants that have untrusted code, and says so. */
export async function runnableVariants(
  { toolkit, terminal }: CommandContext,
  variants: readonly Variant[],
): Promise<readonly Variant[]> {
  // Recording replaces the outcomes of a whole file, so a file's mutants are skipped together.
  const files = new Set(variants.flatMap(({ task, planted }) => (task.isUntrusted && planted ? planted.file : [])));
  if (files.size === 0 || !('refusal' in (await sandboxedHost(toolkit.host)))) return variants;
  for (const file of files) terminal.note(`Skipped ${file}: it has untrusted code, and there is no sandbox here.`);
  return variants.filter(({ planted }) => !planted || !files.has(planted.file));
}
