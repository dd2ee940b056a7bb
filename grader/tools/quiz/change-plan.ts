import { readFile } from 'node:fs/promises';
import type { CodeChange } from '../../grading/workbook/code-change.ts';
import type { Edit } from '../../grading/workbook/mutant-types.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { readMutants } from '../../teaching/authoring/mutant-files.ts';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import { LessonRun, type LessonSetup } from '../lessons/lesson-run.ts';
import type { Script } from './scripts/script.ts';

/** The source from which a `CodeChange` is generated. */
export interface ChangePlan<ProtocolScript extends Script = Script> extends Pick<
  CodeChange,
  'name' | 'task' | 'description' | 'breaks' | 'explanation' | 'card' | 'puzzle'
> {
  /** Edits of the task's reference. The default is the puzzle's bug. */
  readonly edits?: readonly Edit[];
  readonly setup?: Partial<LessonSetup>;
  /** Leads to the violation, or to a state in which the cluster is stuck. Absent if the change breaks nothing. */
  play?(script: ProtocolScript): Promise<void>;
}

export interface Catalogue<ProtocolScript extends Script = Script> {
  readonly protocol: string;
  /** Follows every description, so that the assumptions don't hint at the answer. */
  readonly assumptions: (servers: number) => string;
  /** Its checkers are only the end-to-end safety properties: violating an internal invariant proves no harm. */
  readonly setup: LessonSetup;
  readonly Script: new (run: LessonRun<unknown>, servers: readonly NodeId[]) => ProtocolScript;
  readonly changes: readonly ChangePlan<ProtocolScript>[];
}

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

/** Plays a change's script on the nodes that `open` creates, or else on the reference. */
export async function playChange(catalogue: Catalogue, plan: ChangePlan, open?: OpenNode): Promise<Script> {
  const setup = { ...catalogue.setup, ...plan.setup, ...(open && { open }) };
  const run = await LessonRun.start(plan.task, setup);
  run.startDrawing({ columns: {} });
  const script = new catalogue.Script(run, serversOf(setup));
  await plan.play?.(script);
  return script;
}
