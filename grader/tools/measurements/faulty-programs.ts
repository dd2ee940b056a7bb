import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { fits, mutateDesigns } from '../../teaching/authoring/mutate-design.ts';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import type { Mutant } from '../../grading/workbook/mutant-types.ts';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import { REFERENCE } from '../../grading/workbook/designs-in.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { correctDesigns } from './designs.ts';
import { drawSample, type MeasurementContext } from './measurement.ts';

export interface FaultyProgram extends Variant {
  readonly mistakes: readonly string[];
}

type TaskInWorkbook = Pick<MeasurementContext, 'root' | 'task'>;

/** Draws a seeded sample of a task's catalogued mistakes, each in the checkpoint of its step. */
export async function sampleMistakes(context: TaskInWorkbook, count: number): Promise<readonly FaultyProgram[]> {
  const singles = (await referenceMutants(context)).map((mutant) => [mutant]);
  return buildPrograms(context, drawSample(singles, Infinity, `mistakes ${context.task.id}`), count);
}

/** Returns the mutants of the reference, each with its own step or else its mistake's. Throws if one is stale. */
export async function referenceMutants({ root, task }: TaskInWorkbook): Promise<readonly Mutant[]> {
  const mistakes = (await loadMistakes(root, [task.id])).filter((mistake) => mistake.task === task.id);
  const mutated = await mutateDesigns(root, task.id, ({ design = REFERENCE }) => design === REFERENCE);
  return mutated
    .flatMap(({ mutant }) => ('mistake' in mutant ? [mutant] : []))
    .map((mutant) => {
      const step = mutant.step ?? mistakes.find(({ id }) => id === mutant.mistake)?.step;
      return step === undefined ? mutant : { ...mutant, step };
    });
}

/**
 * Makes up to `count` programs, each from one group of mutants and the checkpoint of their latest step, or the reference
 * if there is none. Skips a group whose edits overlap, or need a later step's code.
 */
export async function buildPrograms(
  { root, task }: TaskInWorkbook,
  groups: readonly (readonly Mutant[])[],
  count: number,
): Promise<readonly FaultyProgram[]> {
  const unfinished = (await checkpointSources(root, task)).slice(0, -1);
  const [reference] = correctDesigns(root, task.id);
  if (!reference) throw new Error(`${task.id} has no reference.`);
  const programs: FaultyProgram[] = [];
  for (const group of groups) {
    if (programs.length === count) break;
    const step = Math.max(...group.map((mutant) => mutant.step ?? Infinity));
    const checkpoint = unfinished[step];
    const edits = group.map((mutant) => (checkpoint && mutant.checkpointEdits) || mutant.edits);
    if (edits.some(({ length }) => length === 0)) continue;
    const mutated = await applyMutant(checkpoint ?? reference.code, { about: 'a sample', edits: edits.flat() });
    if (!('code' in mutated) || !(await fits(mutated))) continue;
    const mistakes = group.map(({ mistake }) => mistake);
    const name = `${mistakes.join(' and ')} in ${checkpoint ? `checkpoint ${step}` : REFERENCE}`;
    programs.push({ name, task: task.id, mistakes, code: mutated.code });
  }
  return programs;
}
