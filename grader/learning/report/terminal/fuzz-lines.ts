import type { FuzzProgress } from '../../../grading/results/fuzz-test.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { TEXT } from '../views/shared-texts.ts';
import { taskView } from '../views/view.ts';
import type { ReportOptions } from './layout/paint.ts';
import { explanationLines } from './screen-lines.ts';
import { nextLines } from './task-lines.ts';
import { wrapAfter } from './layout/wrap.ts';

export interface FoundFailure {
  readonly seed: number;
  /** Whether the seed had failed in an earlier search. */
  readonly isKnown: boolean;
  /** Whether the case also fails in a process that has run no other case. */
  readonly isRepeatable: boolean;
}

export interface PassedSearch extends FuzzProgress {
  readonly firstSeed: number;
  readonly discardedSeeds: readonly number[];
  readonly unreached: readonly { readonly line: number; readonly text: string }[];
}

/** Formats the failure that `grade fuzz` found. */
export function fuzzFailureLines(
  result: TaskResult,
  { seed, isKnown, isRepeatable }: FoundFailure,
  options: ReportOptions,
): readonly string[] {
  const id = shortId(result.task);
  const next = isRepeatable
    ? {
        sentence: TEXT.pointsUnchanged,
        commands: [
          { command: `npx grade hint ${id} --fuzz`, does: 'a hint' },
          { command: `npx grade replay ${id} --fuzz --seed ${seed}`, does: 'this case in full' },
          { command: `npx grade fuzz ${id}`, does: 'retry it, then new cases' },
        ],
      }
    : {
        sentence:
          'This case passes on its own. Your code probably keeps data outside its state, such as in a module-level variable, so earlier cases affected it.',
        commands: [],
      };
  return [
    ...headingLines(result, `seed ${seed} ${isKnown ? 'fails again' : 'fails'}`, options),
    ...explanationLines(taskView(result, options.root), options),
    ...nextLines(next, options),
  ];
}

/** Formats a search that found no failure. */
export function fuzzSummaryLines(
  result: TaskResult,
  { cases, savedCases, firstSeed, discardedSeeds, unreached }: PassedSearch,
  options: ReportOptions,
): readonly string[] {
  const { width, paint } = options;
  const discarded = discardedSeeds.length === 0 ? [] : wrapAfter('  ! ', describeDiscarded(discardedSeeds), width);
  if (cases + savedCases === 0)
    return [
      ...headingLines(
        result,
        discarded.length > 0 ? 'no case could be judged' : 'stopped before any case was checked',
        options,
      ),
      ...discarded,
    ];
  const passed = [
    ...(savedCases > 0 ? [`${plural(savedCases, 'earlier failure')} fixed`] : []),
    `${plural(cases, 'generated case')} passed, from seed ${firstSeed}`,
  ];
  const coverage =
    unreached.length === 0
      ? 'Every line of your functions ran.'
      : `Code on these lines of ${escapeText(result.file)} never ran, so it is untested or unnecessary:`;
  return [
    ...headingLines(result, 'no failure found', options),
    ...passed.flatMap((text) => wrapAfter('  ✓ ', text, width).map(paint.good)),
    ...discarded,
    '',
    ...wrapAfter('  ', coverage, width),
    ...unreached.flatMap(({ line, text }) =>
      wrapAfter(`${String(line).padStart(6)} | `, escapeText(text.trim()), width),
    ),
  ];
}

function describeDiscarded(seeds: readonly number[]): string {
  return `${plural(seeds.length, 'case')} not counted, because the reference solution fails too. Please report seed ${seeds[0]} to the task's author.`;
}

function headingLines(
  { task, title }: TaskResult,
  outcome: string,
  { width, paint }: ReportOptions,
): readonly string[] {
  return wrapAfter('', `${shortId(task)} ${escapeText(title)}: ${outcome}`, width).map(paint.strong);
}
