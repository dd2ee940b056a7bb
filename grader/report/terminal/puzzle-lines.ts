import { parOf, type Puzzle } from '../../workbook/puzzle.ts';
import type { BestStepsLookup } from '../../progress/solved-puzzles.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { ReportOptions } from './paint.ts';
import { plural } from '../../support/plural.ts';
import { readingWidth, wrap } from './wrap.ts';

/**
 * Lists each puzzle (a buggy cluster to break by scheduling events by hand) with its bug (`wrong`), its goal, the
 * length of the shortest known solution (par) and the learner's best step count.
 */
export function puzzleListLines(
  puzzles: readonly Puzzle[],
  bestStepsOf: BestStepsLookup,
  { paint, width }: ReportOptions,
): readonly string[] {
  if (puzzles.length === 0) return ['There are no puzzles to list.'];
  const solved = puzzles.filter((puzzle) => bestStepsOf(puzzle) !== undefined).length;
  const lines = puzzles.flatMap((puzzle) => {
    const best = bestStepsOf(puzzle);
    const score = `par ${parOf(puzzle)}${best === undefined ? '' : `, solved in ${best}`}`;
    return [
      `${shortId(puzzle.task)} ${paint.strong(puzzle.name)}  ${paint.dim(score)}`,
      ...wrap(`${puzzle.wrong} ${puzzle.goal}`, readingWidth(width) - 2).map((line) => `  ${line}`),
    ];
  });
  return [
    `${plural(puzzles.length, 'puzzle')}, ${solved} solved. Par is the length of the shortest known solution.`,
    '',
    ...lines,
    '',
    'To play one: npx grade play --puzzle <name>',
  ];
}
