import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Task, TaskManifest } from '../../../grading/results/model.ts';
import { firstStepOf } from '../../../grading/results/lesson-steps.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { referenceIn } from '../../../grading/workbook/solutions.ts';
import { solutionFolder } from '../../../grading/workbook/task-folders.ts';
import { importDataFile } from '../import-data-file.ts';
import type { Edit } from '../../../grading/workbook/mutant-types.ts';
import { replaceSnippet } from '../snippet.ts';
import type { CheckpointPlan } from './plan.ts';
import { withStubs } from './rewrite-source.ts';

/** The reference's opening comment describes the finished solution. */
const HEADER = /^(?:\/\/.*\n)+\n/;
const EDIT_MARKER = '<<edit>>';
const MARKER_UNDER_COMMENTS = new RegExp(String.raw`(?:^ *(?://|/\*\*|\*).*\n)+(?= *${EDIT_MARKER})`, 'm');
const MARKER_LINE = new RegExp(String.raw`^ *${EDIT_MARKER}\n`, 'm');
/** Blank lines that a deletion leaves: repeated ones, and those at the start or end of a block. */
const EXTRA_BLANK_LINES = /(?<=\n\n|\{\n)\n+|\n(?=\n *\})/g;

export interface Checkpoints {
  /** The file after each step: only stubs at index 0, and the reference's code at the end. */
  readonly sources: readonly string[];
  readonly plan: CheckpointPlan;
}

/**
 * Derives a task's checkpoints from its reference. Returns null if it has none, or the workbook lacks the reference's
 * source. Throws a `UsageError` if the plan doesn't fit.
 */
export async function loadCheckpoints(root: string, { id, manifest }: Task): Promise<Checkpoints | null> {
  const reference = referenceIn(root, id);
  if (!manifest.checkpoints || reference === null || !existsSync(reference)) return null;
  const file = `${solutionFolder(id)}/steps/checkpoints.ts`;
  const plan = existsSync(join(root, file)) ? await importDataFile<CheckpointPlan>(root, file) : {};
  return { plan, sources: await deriveCheckpoints(await readFile(reference, 'utf8'), manifest, plan, file) };
}

/** Works backwards from the reference, so that a change to it reaches every checkpoint. `file` is for messages. */
export async function deriveCheckpoints(
  reference: string,
  { steps = [], exports }: Pick<TaskManifest, 'steps' | 'exports'>,
  { checkpoints = [] }: CheckpointPlan,
  file: string,
): Promise<readonly string[]> {
  const stray = checkpoints.find(({ step }) => !(step >= 0 && step < steps.length));
  if (stray) throw new UsageError(`${file}: \`step\` must be below ${steps.length}, but is ${stray.step}.`);
  let source = reference.replaceAll('\r\n', '\n').replace(HEADER, '');
  const sources = [source];
  for (let step = steps.length - 1; step >= 0; step--) {
    for (const edit of checkpoints.flatMap((entry) => (entry.step === step ? (entry.edits ?? []) : [])))
      source = await applyEdit(source, edit, `${file}, step ${step}`);
    source = withStubs(
      source,
      exports.filter((name) => firstStepOf(name, steps) > step),
    );
    sources.unshift(source);
  }
  return sources;
}

async function applyEdit(source: string, { find, replace }: Edit, place: string): Promise<string> {
  const marked = await replaceSnippet(source, find, EDIT_MARKER);
  if ('occurrences' in marked)
    throw new UsageError(
      `${place}: the snippet must occur once in the next step's checkpoint, but occurs ${marked.occurrences} times: ${find}`,
    );
  const code = marked.code.replace(MARKER_UNDER_COMMENTS, '');
  return (replace === '' ? code.replace(MARKER_LINE, '') : code)
    .replace(EDIT_MARKER, () => replace)
    .replaceAll(EXTRA_BLANK_LINES, '');
}
