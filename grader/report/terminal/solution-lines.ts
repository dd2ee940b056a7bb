import { hunksOf, type DiffLine, type Hunk } from '../../support/line-diff.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import { hunkLines } from './hunk-lines.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

const INDENT = '  ';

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
  /** The alternative correct solutions and the commands that show them. */
  readonly others: readonly { readonly name: string; readonly file: string | null; readonly command: string }[];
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
    ...wrap(
      'This step removes (-) and adds (+) these lines in the reference. Your own code may look different.',
      width,
    ),
    ...differences.flatMap((hunk) => ['', paint.dim(`${INDENT}line ${hunk.second}`), ...hunkLines(hunk, paint)]),
  ];
}

/** Formats a solution's source, its diff against the learner's file, and the list of alternative solutions. */
export function solutionLines(solution: Solution, options: ReportOptions): readonly string[] {
  return [
    ...solutionSourceLines(solution, options),
    '',
    ...comparisonLines(solution, options),
    ...alternativesLines(solution, options.width),
  ];
}

/** Formats only the solution's heading and source. */
export function solutionSourceLines(
  { task, title, name, file, text }: Solution,
  { paint }: ReportOptions,
): readonly string[] {
  return [
    paint.strong(`${task} ${title}: ${name}`),
    ...(file === null ? [] : [paint.dim(file)]),
    '',
    ...codeLines(text).map((line) => INDENT + escapeText(line)),
  ];
}

function codeLines(text: string): readonly string[] {
  return text.trimEnd().split(/\r?\n/);
}

function comparisonLines({ own, name }: Solution, { paint, width }: ReportOptions): readonly string[] {
  if (own === null) return wrap(`You have no file to compare it with.`, width);
  const hunks = hunksOf(own.diff);
  if (hunks.length === 0) return [`Your file, ${own.file}, is identical.`];
  const count = (side: DiffLine['of']): number => own.diff.filter(({ of }) => of === side).length;
  const summary = `${plural(count('first'), 'line')} of yours (-) against ${count('second')} of ${name} (+):`;
  return [
    paint.strong('Differences from your file'),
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
  const column = Math.max(...others.map(({ command }) => command.length)) + 2;
  const lines = others.map(
    ({ command, file }) =>
      `${INDENT}${file === null || INDENT.length + column + file.length > width ? command : command.padEnd(column) + file}`,
  );
  return ['', 'Other correct solutions:', ...lines];
}
