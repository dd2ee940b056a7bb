import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { hunksOf, type DiffLine, type Hunk } from '../../../../base/text/line-diff.ts';
import type { FunctionComparison } from '../../../study/compare-functions.ts';
import { introduceStepDiff, TEXT } from '../../views/shared-texts.ts';
import { functionPairLines } from './function-pair-lines.ts';
import { hunkLines } from '../layout/code-lines.ts';
import type { ReportOptions } from '../layout/paint.ts';
import { readingWidth, wrap, wrapAfter } from '../layout/wrap.ts';

const INDENT = '  ';
const NO_FILE = 'You have no file to compare it with.';

export interface Solution {
  /** The task's short id, such as `task-03`. */
  readonly task: string;
  readonly title: string;
  /**
   * The solution's display name, such as `the reference`. `file` is null if the solution is packed in the learner
   * edition's archive.
   */
  readonly name: string;
  readonly file: string | null;
  readonly text: string;
  /** The learner's file and the diff from it to this solution; null if there is no such file. */
  readonly own: { readonly file: string; readonly diff: readonly DiffLine[] } | null;
  readonly others: readonly OtherSolution[];
}

interface OtherSolution extends Pick<Solution, 'name' | 'file'> {
  /** The command that shows it. */
  readonly command: string;
  /** What sets it apart; empty if its file doesn't say. */
  readonly summary: string;
}

/** What one step changes in the reference. */
export interface StepSolution extends Pick<Solution, 'task' | 'title'> {
  readonly step: number;
  readonly stepTitle: string;
  readonly differences: readonly Hunk[];
}

export function stepSolutionLines(
  { task, step, stepTitle, differences }: StepSolution,
  { paint, width }: ReportOptions,
): readonly string[] {
  return [
    ...wrap(escapeText(`${task}, step ${step}: ${stepTitle}`), width).map(paint.strong),
    ...wrap(introduceStepDiff('-'), width),
    ...differences.flatMap((hunk) => ['', paint.dim(`${INDENT}line ${hunk.second}`), ...hunkLines(hunk, paint)]),
  ];
}

/** Formats a solution function by function with the learner's, and then lists the other solutions. */
export function solutionLines(
  solution: Solution,
  comparison: FunctionComparison,
  options: ReportOptions,
): readonly string[] {
  return [
    ...headingLines(solution, options),
    ...(solution.own === null ? [NO_FILE] : []),
    ...functionPairLines(comparison, solution.name, options),
    ...alternativesLines(solution, options.width),
  ];
}

/** Formats the diff from the learner's whole file to a solution. */
export function solutionDiffLines(solution: Solution, options: ReportOptions): readonly string[] {
  return [...headingLines(solution, options), '', ...diffLines(solution, options)];
}

function headingLines({ task, title, name, file }: Solution, { paint }: ReportOptions): readonly string[] {
  return [paint.strong(`${task} ${title}: ${name}`), ...(file === null ? [] : [paint.dim(file)])];
}

function diffLines({ own, name }: Solution, { paint, width }: ReportOptions): readonly string[] {
  if (own === null) return [NO_FILE];
  const hunks = hunksOf(own.diff);
  if (hunks.length === 0) return [`Your file, ${own.file}, is identical.`];
  const count = (side: DiffLine['of']): number => own.diff.filter(({ of }) => of === side).length;
  const summary = `${plural(count('first'), 'line')} of yours (-) against ${count('second')} of ${name} (+):`;
  return [
    paint.strong(TEXT.differencesFromFile),
    paint.dim(own.file),
    ...wrap(summary, width),
    ...hunks.flatMap((hunk) => [
      '',
      paint.dim(`${INDENT}line ${hunk.first} of yours, line ${hunk.second} of ${name}`),
      ...hunkLines(hunk, paint),
    ]),
  ];
}

function alternativesLines({ others }: Solution, width: number): readonly string[] {
  if (others.length === 0) return [];
  const lines = others.flatMap(({ command, summary }) => [
    INDENT + command,
    ...(summary === '' ? [] : wrapAfter(INDENT.repeat(3), escapeText(summary), readingWidth(width))),
  ]);
  return ['', 'Other correct solutions:', ...lines];
}
