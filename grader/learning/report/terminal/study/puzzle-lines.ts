import { plural } from '../../../../base/text/grammar.ts';
import { parOf, type LearnerPuzzle, type Puzzle, type PuzzleEntry } from '../../../../grading/workbook/puzzle.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { introduceFixDiff, TEXT } from '../../views/shared-texts.ts';
import { hunkLines } from '../layout/code-lines.ts';
import type { ReportOptions } from '../layout/paint.ts';
import { readingWidth, wrap } from '../layout/wrap.ts';

/**
 * Lists each puzzle (a buggy cluster to break by scheduling events by hand) with its bug (`wrong`), its goal, the
 * length of the shortest known solution (par) and the learner's best step count.
 */
export function puzzleListLines(
  entries: readonly PuzzleEntry<Puzzle>[],
  { paint, width }: ReportOptions,
): readonly string[] {
  if (entries.length === 0) return ['There are no puzzles to list.'];
  const solved = entries.filter(({ bestSteps }) => bestSteps !== undefined).length;
  const lines = entries.flatMap(({ puzzle, difficulty, bestSteps: best, isSuggested }) => {
    const score = `par ${parOf(puzzle)}${best === undefined ? '' : `, solved in ${best}`}, ${difficulty}`;
    return [
      `${shortId(puzzle.task)} ${paint.strong(puzzle.name)}  ${paint.dim(score)}${isSuggested ? '  suggested' : ''}`,
      ...wrap(`${puzzle.wrong} ${puzzle.goal}`, readingWidth(width) - 2).map((line) => `  ${line}`),
    ];
  });
  return [
    `${plural(entries.length, 'puzzle')}, ${solved} solved. ${TEXT.par}`,
    ...(entries[0]?.isSuggested ? ['A suggested puzzle matches a mistake in your code or a wrong quiz answer.'] : []),
    '',
    ...lines,
    '',
    ...(solved < entries.length ? ['To play the first unsolved one: npx grade play --puzzle'] : []),
    'To choose one: npx grade play --puzzle <name>',
  ];
}

/** Explains a solved puzzle's bug. A terminal has no folds, so the code is printed only if the task is solved. */
export function puzzleFixLines(
  { task, wrong, symptom, fix, diff, isTaskSolved }: LearnerPuzzle,
  { paint, width }: ReportOptions,
): readonly string[] {
  const paragraph = (text: string): readonly string[] => wrap(text, readingWidth(width));
  const words = [`The bug: ${wrong}`, fix === undefined ? symptom : `The fix: ${fix}`].flatMap(paragraph);
  if (!diff) return words;
  if (isTaskSolved)
    return [...words, '', `${introduceFixDiff('-')}:`, ...diff.flatMap((hunk) => ['', ...hunkLines(hunk, paint)])];
  const warning = `The code is part of the reference for ${shortId(task)}, which you haven't solved. To see it anyway, unfold it on the solved puzzle's page.`;
  return [...words, ...paragraph(warning)];
}
