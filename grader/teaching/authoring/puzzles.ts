import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { codeLinesOf } from '../../base/source/mask-comments.ts';
import { hunksOf, lineDiff, type Hunk } from '../../base/text/line-diff.ts';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import { loadArchive } from '../../grading/workbook/archive.ts';
import type { PuzzlePlan } from '../../grading/workbook/mutant-types.ts';
import type { Puzzle, PuzzleSolution } from '../../grading/workbook/puzzle.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import { mutateDesigns } from './mutate-design.ts';

/** A puzzle without its solution. In a puzzle, a player chooses steps until buggy code violates an invariant. */
export interface PlannedPuzzle {
  readonly plan: PuzzlePlan;
  /** Id of the mistake that the puzzle's code contains. */
  readonly mistake: string;
  /** Source of the task module with the bug injected. */
  readonly code: string;
  /** The source without the bug. */
  readonly original: string;
}

interface PuzzleOptions {
  /** Omits a puzzle whose mutant is stale, which a learner can't correct. By default, that is an error. */
  readonly skipsStale: boolean;
}

/** Solutions by puzzle name. */
export type PuzzleSolutions = Readonly<Record<string, PuzzleSolution>>;

/**
 * Loads the tasks' puzzles in task order, from the packed archive in the learners' edition or else from the sources.
 * Puzzles with no stored solution are omitted.
 */
export async function loadPuzzles(
  root: string,
  tasks: readonly string[],
  options?: PuzzleOptions,
): Promise<readonly Puzzle[]> {
  const archive = loadArchive(root);
  if (archive) return archive.puzzles.filter(({ task }) => tasks.includes(task));
  const found = await Promise.all(
    tasks.map(async (task) => ({
      task,
      planned: await readPlannedPuzzles(root, task, options),
      solutions: await readPuzzleSolutions(root, task),
    })),
  );
  if (found.every(({ planned }) => planned.length === 0)) return [];
  const [{ transform }, mistakes] = await Promise.all([import('esbuild'), loadMistakes(root)]);
  const puzzles = found.flatMap(({ task, planned, solutions }) =>
    planned.map(async ({ plan: { setup: _setup, ...text }, mistake, code, original }): Promise<readonly Puzzle[]> => {
      const solution = solutions[text.name];
      if (!solution) return [];
      const { symptom = '' } = mistakes.find(({ id }) => id === mistake) ?? {};
      const minified = await transform(code, { loader: 'ts', minify: true, charset: 'utf8', legalComments: 'none' });
      return [{ ...text, ...solution, task, mistake, symptom, code: minified.code, diff: codeDiff(code, original) }];
    }),
  );
  return (await Promise.all(puzzles)).flat();
}

/** Returns the puzzles defined in a task's mutant files. */
export async function readPlannedPuzzles(
  root: string,
  task: string,
  options?: PuzzleOptions,
): Promise<readonly PlannedPuzzle[]> {
  const mutated = await mutateDesigns(root, task, (mutant) => 'puzzle' in mutant, options);
  return mutated.flatMap(({ mutant, code, original }) =>
    'mistake' in mutant && mutant.puzzle ? [{ plan: mutant.puzzle, mistake: mutant.mistake, code, original }] : [],
  );
}

export async function readPuzzleSolutions(root: string, task: string): Promise<PuzzleSolutions> {
  const text = await readFile(solutionsPath(root, task), 'utf8').catch(() => '{}');
  return JSON.parse(text) as PuzzleSolutions;
}

/** Writes one step per line to keep diffs readable. */
export async function writePuzzleSolutions(root: string, task: string, solutions: PuzzleSolutions): Promise<void> {
  const texts = Object.entries(solutions).map(([name, { opening, schedule }]) => {
    const steps = schedule.map((step) => `      ${JSON.stringify(step)}`).join(',\n');
    return `  ${JSON.stringify(name)}: {\n    "opening": ${opening},\n    "schedule": [\n${steps}\n    ]\n  }`;
  });
  await writeFile(solutionsPath(root, task), `{\n${texts.join(',\n')}\n}\n`);
}

function solutionsPath(root: string, task: string): string {
  return join(root, solutionFolder(task), 'puzzles.json');
}

/** Compares two sources without their comments and blank lines, which the hunks' line numbers don't count either. */
export function codeDiff(first: string, second: string): readonly Hunk[] {
  return hunksOf(lineDiff(codeLinesOf(first).join('\n'), codeLinesOf(second).join('\n')));
}
