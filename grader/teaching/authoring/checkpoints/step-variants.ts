import { applyMutant, mutantName, type Mutated } from '../mutant.ts';
import type { Mutant, UnnamedMutant } from '../../../grading/workbook/mutant-types.ts';
import type { Task } from '../../../grading/results/model.ts';
import { fits } from '../mutate-design.ts';
import type { Checkpoints } from './load-checkpoints.ts';
import { withBodies } from './rewrite-source.ts';
import type { Variant } from '../variant.ts';

/** A variant whose code is not yet saved in a file. */
export type DraftVariant = Omit<Variant, 'task'> & Pick<Task, 'isUntrusted'> & { readonly code: string };

const CONSTANTS = ['0', 'true', 'false', 'null', '[]', '{}', 'arguments[0]', 'arguments[1]'];

/** Returns the checkpoints between the starter and the reference, and the files that do nothing. */
export function stepVariants({ sources, plan }: Checkpoints, exports: readonly string[]): readonly DraftVariant[] {
  const doNothing = (design: string, bodyOf: (name: string) => string): DraftVariant => ({
    kind: 'do-nothing',
    design,
    code: withBodies(sources.at(-1) ?? '', new Map(exports.map((name) => [name, bodyOf(name)]))),
  });
  return [
    ...sources.slice(1, -1).map((code, i): DraftVariant => {
      const step = i + 1;
      const shows = plan.checkpoints?.flatMap((entry) => (entry.step === step ? (entry.shows ?? []) : []));
      return { kind: 'checkpoint', design: `checkpoint ${step}`, step, shows, code };
    }),
    doNothing('the file with empty bodies', () => ''),
    ...(plan.doNothing ?? []).map((bodies, i) => doNothing(`doNothing[${i}]`, (name) => bodies[name] ?? '')),
    ...CONSTANTS.map((value): DraftVariant => ({
      ...doNothing(`the file that only returns ${value}`, () => `return ${value};`),
      isForFullCheck: true,
    })),
  ];
}

/** Puts a mutant of the reference into a checkpoint. Returns undefined if its edits need a later step's code. */
export async function mutateCheckpoint(source: string, mutant: Mutant | UnnamedMutant): Promise<Mutated | undefined> {
  const { checkpointEdits, edits } = mutant;
  const mutated = await applyMutant(source, { ...mutant, edits: checkpointEdits ?? edits });
  if (await fits(mutated)) return mutated;
  if (!checkpointEdits?.length) return undefined;
  return 'problem' in mutated
    ? mutated
    : { problem: `${mutantName(mutant)}: the result does not compile, or uses an undeclared name` };
}
