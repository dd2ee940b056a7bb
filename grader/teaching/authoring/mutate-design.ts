import { readFile } from 'node:fs/promises';
import { parse } from 'acorn';
import { full } from 'acorn-walk';
import type { TransformFailure } from 'esbuild';
import { pathIn } from '../../base/system/relative-paths.ts';
import { UsageError } from '../../base/usage-error.ts';
import { designsIn, REFERENCE } from '../../grading/workbook/solutions.ts';
import type { Mutant, UnnamedMutant } from '../../grading/workbook/mutant-types.ts';
import { readMutantFiles } from './mutant-files.ts';
import { applyMutant, mutantName, type Mutated } from './mutant.ts';

const UNDECLARED_MARKER = '__undeclared__';

export interface MutatedDesign {
  readonly mutant: Mutant | UnnamedMutant;
  readonly code: string;
  /** The design's text without the edits. */
  readonly original: string;
}

/**
 * Applies a mutant of `file` to its design, which is among the task's `designs`. If the mutant is stale, the problem
 * names the file, the edit and the remedy.
 */
export async function mutateDesign(
  root: string,
  designs: ReadonlyMap<string, string>,
  file: string,
  mutant: Mutant | UnnamedMutant,
): Promise<MutatedDesign | { readonly problem: string }> {
  const { design = REFERENCE } = mutant;
  const source = designs.get(design);
  if (source === undefined)
    return {
      problem: `${file}: ${mutantName(mutant)}: there is no design ${design}. Correct its \`design\`, or remove the mutant.`,
    };
  const stale = (problem: string): { readonly problem: string } => ({
    problem: `${file}, in its edit of ${pathIn(root, source)}: ${problem}. Adapt the mutant to that solution's current text, or remove the mutant.`,
  });
  const original = await readFile(source, 'utf8');
  const mutated = await applyMutant(original, mutant);
  if ('problem' in mutated) return stale(mutated.problem);
  const defect = await findDefect(mutated.code);
  return defect === undefined ? { mutant, code: mutated.code, original } : stale(`${mutantName(mutant)}: ${defect}`);
}

/**
 * Applies those of a task's mutants that are wanted. Throws if one is stale or a file of mutants can't be loaded,
 * unless `skipsStale` is set.
 */
export async function mutateDesigns(
  root: string,
  task: string,
  isWanted: (mutant: Mutant | UnnamedMutant) => boolean,
  { skipsStale = false } = {},
): Promise<readonly MutatedDesign[]> {
  const files = await readMutantFiles(root, task);
  const designs = designsIn(root, task) ?? new Map<string, string>();
  const results = await Promise.all(
    files.flatMap(({ file, mutants }) =>
      mutants.filter(isWanted).map((mutant) => mutateDesign(root, designs, file, mutant)),
    ),
  );
  const problems = [...files, ...results].flatMap((one) => ('problem' in one && one.problem) || []);
  if (problems.length > 0 && !skipsStale) throw new UsageError(problems.join('\n'));
  return results.filter((result) => 'code' in result);
}

/** Whether the edits applied, and the result compiles and declares every name that it uses. */
export async function fits(mutated: Mutated): Promise<boolean> {
  return 'code' in mutated && (await findDefect(mutated.code)) === undefined;
}

/**
 * Says why mutated code can't run as its author meant. A snippet can still match although its replacement uses a
 * renamed variable, or declares a name that is now taken. The tests would then kill the mutant for the wrong reason.
 */
async function findDefect(code: string): Promise<string | undefined> {
  const { transform } = await import('esbuild');
  const compiled = await transform(code, { loader: 'ts' }).catch((error: unknown) => error as TransformFailure);
  if ('errors' in compiled) return `the result does not compile (${compiled.errors[0]?.text})`;
  // With `declare const name`, a mutant says that the missing name is its bug.
  const intended = new Set(code.match(/(?<=\bdeclare const )[\w$]+/g));
  // esbuild substitutes a defined name only where no declaration binds it.
  const define: Record<string, string> = {};
  full(parse(compiled.code, { ecmaVersion: 'latest', sourceType: 'module' }), (node) => {
    if (node.type === 'Identifier' && !(node.name in globalThis) && !intended.has(node.name))
      define[node.name] = UNDECLARED_MARKER + node.name;
  });
  const marked = await transform(compiled.code, { define });
  const [name] = new RegExp(`(?<=${UNDECLARED_MARKER})[\\w$]+`).exec(marked.code) ?? [];
  return (
    name && `the result uses \`${name}\`, which is not declared (if that is the bug, add \`declare const ${name}\`)`
  );
}
