import { parOf, type Puzzle } from '../../workbook/puzzle.ts';
import type { BestStepsLookup } from '../../progress/solved-puzzles.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { ReportOptions } from './paint.ts';
import { plural } from '../../support/plural.ts';
import { readingWidth, wrap } from './wrap.ts';

/** Lists each puzzle with its goal, par and the learner's best score. */
export function puzzleListLines(
  puzzles: readonly Puzzle[],
  solvedIn: BestStepsLookup,
  { paint, width }: ReportOptions,
): readonly string[] {
  const solved = puzzles.filter((puzzle) => solvedIn(puzzle) !== undefined).length;
  const lines = puzzles.flatMap((puzzle) => {
    const best = solvedIn(puzzle);
    const score = `par ${parOf(puzzle)}${best === undefined ? '' : `, solved in ${best}`}`;
    return [
      `${shortId(puzzle.task)} ${paint.strong(puzzle.name)}  ${paint.dim(score)}`,
      ...wrap(`${puzzle.wrong} ${puzzle.goal}`, readingWidth(width) - 2).map((line) => `  ${line}`),
    ];
  });
  return [
    `${plural(puzzles.length, 'puzzle')}, ${solved} solved. Par is the shortest way that we know.`,
    '',
    ...lines,
    '',
    'To play one: npx grade play --puzzle <name>',
  ];
}
