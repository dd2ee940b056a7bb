import { readFile } from 'node:fs/promises';
import { readMutants } from '../../teaching/authoring/mutant-files.ts';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import { referenceIn } from '../../grading/workbook/reference-in.ts';
import type { ChangePlan } from './change-plan.ts';

/** Returns the source of the task's reference before and after the change. Throws if the edits don't apply. */
export async function applyChange(
  root: string,
  { name, task, puzzle, edits }: ChangePlan,
): Promise<{ readonly reference: string; readonly changed: string }> {
  const reference = await readFile(referenceIn(root, task) ?? '', 'utf8');
  const mutant = edits
    ? { about: name, edits }
    : (await readMutants(root, task)).find((one) => one.puzzle && one.puzzle.name === puzzle);
  if (!mutant) throw new Error(`${name} needs edits, or the name of a puzzle of ${task}.`);
  const mutated = await applyMutant(reference, mutant);
  if ('problem' in mutated) throw new Error(mutated.problem);
  return { reference, changed: mutated.code };
}
