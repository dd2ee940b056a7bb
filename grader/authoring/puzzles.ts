import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { loadMistakes } from '../diagnosis/load-mistakes.ts';
import type { Puzzle, PuzzleWay } from '../workbook/puzzle.ts';
import { sealOf } from '../workbook/sealed-files.ts';
import { plant, type PuzzlePlan } from './mutant.ts';
import { readMutants } from './variants.ts';

/** A puzzle without its way. */
export interface PlannedPuzzle {
  readonly plan: PuzzlePlan;
  /** The mistake that is planted in it. */
  readonly mistake: string;
  /** The part with the mistake in it. */
  readonly code: string;
}

/** The ways that were found, by puzzle. */
export type Ways = Readonly<Record<string, PuzzleWay>>;

/** Puzzles that these tasks have, in their order, wherever the workbook keeps them. One whose way was never found isn't there. */
export async function puzzlesIn(root: string, tasks: readonly string[]): Promise<readonly Puzzle[]> {
  const seal = sealOf(root);
  if (seal) return (seal.puzzles ?? []).filter(({ task }) => tasks.includes(task));
  const found = await Promise.all(
    tasks.map(async (task) => ({ task, planned: await plannedPuzzles(root, task), ways: await readWays(root, task) })),
  );
  if (found.every(({ planned }) => planned.length === 0)) return [];
  const [{ transform }, mistakes] = await Promise.all([import('esbuild'), loadMistakes(root)]);
  const puzzles = found.flatMap(({ task, planned, ways }) =>
    planned.map(async ({ plan: { setup: _setup, ...text }, mistake, code }): Promise<readonly Puzzle[]> => {
      const way = ways[text.name];
      if (!way) return [];
      const { symptom = '' } = mistakes.find(({ id }) => id === mistake) ?? {};
      const minified = await transform(code, { loader: 'ts', minify: true, charset: 'utf8', legalComments: 'none' });
      return [{ ...text, ...way, task, symptom, code: minified.code }];
    }),
  );
  return (await Promise.all(puzzles)).flat();
}

/** What `mutants.ts` makes a puzzle of. Throws where a mistake can't be planted any more. */
export async function plannedPuzzles(root: string, task: string): Promise<readonly PlannedPuzzle[]> {
  const mutants = (await readMutants(root, task)) ?? [];
  const designs = designsIn(root, task);
  return Promise.all(
    mutants.flatMap((mutant) => {
      const { puzzle, mistake, design = REFERENCE } = mutant;
      if (!puzzle) return [];
      const planted = async (): Promise<PlannedPuzzle> => {
        const made = await plant(await readFile(designs?.get(design) ?? '', 'utf8'), mutant);
        if ('problem' in made) throw new Error(`solutions/${task}/mutants.ts: ${made.problem}.`);
        return { plan: puzzle, mistake, code: made.code };
      };
      return [planted()];
    }),
  );
}

export async function readWays(root: string, task: string): Promise<Ways> {
  const text = await readFile(fileIn(root, task), 'utf8').catch(() => '{}');
  return JSON.parse(text) as Ways;
}

/** A line for each step, so that a change can be read. */
export async function writeWays(root: string, task: string, ways: Ways): Promise<void> {
  const texts = Object.entries(ways).map(([name, { opening, schedule }]) => {
    const steps = schedule.map((step) => `      ${JSON.stringify(step)}`).join(',\n');
    return `  ${JSON.stringify(name)}: {\n    "opening": ${opening},\n    "schedule": [\n${steps}\n    ]\n  }`;
  });
  await writeFile(fileIn(root, task), `{\n${texts.join(',\n')}\n}\n`);
}

function fileIn(root: string, task: string): string {
  return join(root, 'solutions', task, 'puzzles.json');
}
