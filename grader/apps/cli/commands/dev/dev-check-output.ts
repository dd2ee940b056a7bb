import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import type { ExitCode } from '../../../../grading/results/exit-code.ts';
import type { Diagnosis } from '../../../../grading/results/model.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import type { ReportOptions } from '../../../../learning/report/terminal/layout/paint.ts';
import { padTo, widthOf, wrap } from '../../../../learning/report/terminal/layout/wrap.ts';
import { signalLines } from '../../../../learning/report/terminal/signal-lines.ts';
import {
  builtInSuites,
  totalsOf,
  describeVariant,
  type MutantCheck,
  type TaskCheck,
} from '../../../../teaching/authoring/check.ts';
import type { Variant } from '../../../../teaching/authoring/variant.ts';
import type { Terminal } from '../../terminal/terminal.ts';

const suiteLetters = { unit: 'U', cluster: 'C', exhaustive: 'X' } as const;
/** Marks a mutant killed by a suite other than the three standard ones. */
const EXTRA_SUITE_MARK = '+';
const RECOGNITION_TEXTS = {
  named: 'named',
  listed: 'a thing to check',
  suggested: 'signals match',
  unrecorded: 'not as recorded',
} as const;

/**
 * The result of `grade dev check`, which tests the suites on variants of each task's code: correct solutions (designs)
 * must pass, and mutants must fail with the right diagnosis.
 */
export interface CheckReport {
  readonly tasks: readonly TaskCheck[];
  /** Problems not listed under a task, such as malformed files. */
  readonly problems: readonly string[];
  /** Findings that don't fail the check. */
  readonly warnings?: readonly string[];
  readonly variants: number;
  /** How many of the variants were not run again, because their results were in the cache. */
  readonly cached?: number;
  readonly wallMs: number;
  /** Set after Ctrl-C. Partial runs are not evaluated, since unfinished tests would look like failures. */
  readonly interrupted: boolean;
  readonly graderError?: string;
  /** Present with `--signals`. */
  readonly diagnosed?: readonly DiagnosedMutant[];
}

/** A mutant's ranked diagnoses. */
export interface DiagnosedMutant extends Pick<MutantCheck, 'mistake' | 'design' | 'second'> {
  readonly task: string;
  readonly diagnoses: readonly Diagnosis[];
}

/**
 * Formats the report: a table per task, then the problems and totals. `isOneMistake` is set by `--mistake`. The
 * `printedWarnings` are only counted.
 */
export function checkLines(
  report: CheckReport,
  options: ReportOptions,
  isOneMistake: boolean,
  printedWarnings: readonly string[],
): readonly string[] {
  if (report.interrupted) return ['Interrupted: the check is incomplete.'];
  const problems = [
    ...(report.graderError === undefined ? [] : [report.graderError]),
    ...report.problems,
    ...report.tasks.flatMap((task) => task.problems),
  ];
  return [
    ...report.tasks.flatMap((task) => [...taskTable(task, options), '']),
    ...(report.diagnosed ?? []).flatMap(({ task, mistake, design, second, diagnoses }) => [
      ...signalLines(`${shortId(task)}: ${mistake} in ${design}${second ? ' (second mutant)' : ''}`, diagnoses),
      '',
    ]),
    ...warningLines(
      (report.warnings ?? []).filter((text) => !printedWarnings.includes(text)),
      options,
    ),
    ...problems.flatMap((text) => problemLines(text, options)),
    ...(problems.length > 0 ? [''] : []),
    ...(printedWarnings.length > 0 ? [`${plural(printedWarnings.length, 'warning')} at the top.`] : []),
    ...(report.variants > 0 ? totalLines(report) : []),
    ...(isOneMistake && report.tasks.length > 0 ? ['', ...uncheckedLines(report, options)] : []),
  ];
}

function uncheckedLines({ tasks }: CheckReport, { width }: ReportOptions): readonly string[] {
  const ids = [...new Set(tasks.map(({ task }) => shortId(task)))];
  return [
    ...wrap(
      "Not checked: whether this mistake is also named for the checkpoints or other mistakes' mutants. For that, run:",
      width,
    ),
    `  npx grade dev check ${ids.join(' ')}`,
  ];
}

/** Formats the report as JSON. */
export function checkJson(report: CheckReport, exitCode: ExitCode): string {
  const head = { format: 'the-consensus/check', version: 2, exitCode, totals: totalsOf(report.tasks) };
  // The JSON calls the unnamed mutants `slips`.
  const tasks = report.tasks.map(({ unnamedMutants, ...task }) => ({ ...task, slips: unnamedMutants }));
  return `${JSON.stringify({ ...head, ...report, tasks }, null, 2)}\n`;
}

function taskTable(task: TaskCheck, { paint, width }: ReportOptions): readonly string[] {
  const passing = task.designs.filter(({ points, maxPoints }) => points === maxPoints);
  const reached = Object.entries(task.reached).map(([name, times]) => `${name} ${times}`);
  return [
    // `holder` is where the code ran; `realm` means in the test process.
    paint.strong(`${shortId(task.task)} ${escapeText(task.title)}${task.holder === 'realm' ? '' : ' (isolated)'}`),
    ...wrap(
      `${passing.length} of ${plural(task.designs.length, 'correct design')} ${passing.length === 1 ? 'has' : 'have'} full points: ${passing.map(({ design }) => design).join(', ')}`,
      width - 2,
    ).map((line) => `  ${line}`),
    ...(reached.length > 0
      ? wrap(`Situations covered by the reference: ${reached.join(', ')}`, width - 2).map((line) => `  ${line}`)
      : []),
    ...stepLines(task),
    ...killedLines(task.unnamedMutants, 'unnamed mutant'),
    ...killedLines(task.undiagnosed, 'further named mutant'),
    ...(task.mixes > 0
      ? [`  The reference was tested with ${plural(task.mixes, 'combination')} of earlier tasks' designs`]
      : []),
    ...mutantTable(task.mutants, paint),
  ];
}

function stepLines({ checkpoints, designs, doNothing }: TaskCheck): readonly string[] {
  if (doNothing.length === 0) return [];
  return [
    `  Points after each step: ${[...checkpoints, ...designs.slice(0, 1)].map(({ points }) => points).join(', ')}`,
    `  Most points for doing nothing: ${Math.max(...doNothing.map(({ points }) => points))} (${plural(doNothing.length, 'file')})`,
  ];
}

function killedLines(mutants: readonly Pick<MutantCheck, 'killedBy'>[], noun: string): readonly string[] {
  const killed = mutants.filter(({ killedBy }) => killedBy.length > 0);
  return mutants.length > 0 ? [`  ${killed.length} of ${plural(mutants.length, noun)} killed`] : [];
}

function mutantTable(mutants: readonly MutantCheck[], paint: ReportOptions['paint']): readonly string[] {
  const rows = mutants.map((mutant) => ({ ok: isKilledAndDiagnosed(mutant), cells: cellsOf(mutant) }));
  const head = ['mutant', 'design', 'killed by', 'diagnosis'];
  const widths = head.map((word, i) => Math.max(widthOf(word), ...rows.map(({ cells }) => widthOf(cells[i] ?? ''))));
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, i) => padTo(cell, widths[i] ?? 0))
      .join('  ')
      .trimEnd();
  return [
    paint.dim(`    ${line(head)}`),
    ...rows.map(({ ok, cells }) => `  ${ok ? paint.good('✓') : paint.bad('✗')} ${line(cells)}`),
  ];
}

function cellsOf({ mistake, design, killedBy, recognition, named }: MutantCheck): readonly string[] {
  const isKilledByExtraSuite = killedBy.some((suite) => !(suite in suiteLetters));
  const marks = [
    ...builtInSuites.map((suite) => (killedBy.includes(suite) ? suiteLetters[suite] : '·')),
    ...(isKilledByExtraSuite ? [EXTRA_SUITE_MARK] : []),
  ].join(' ');
  const diagnosis = recognition === 'missed' ? (named ?? 'none') : RECOGNITION_TEXTS[recognition];
  return [mistake, design, marks, diagnosis].map(escapeText);
}

function isKilledAndDiagnosed({ killedBy, recognition }: MutantCheck): boolean {
  return killedBy.length > 0 && recognition !== 'missed';
}

export function warningLines(warnings: readonly string[], { width }: ReportOptions): readonly string[] {
  return warnings.flatMap((text) => [...wrap(escapeText(`Warning: ${text}`), width), '']);
}

export function problemLines(text: string, { paint, width }: ReportOptions): readonly string[] {
  return wrap(escapeText(text), width - 2).map((line, i) => `${i === 0 ? paint.bad('✗') : ' '} ${line}`);
}

function totalLines(report: CheckReport): readonly string[] {
  const { mutants, killed, named, listed, designs, rejected } = totalsOf(report.tasks);
  const { variants, cached = 0, wallMs } = report;
  const detail =
    cached > 0 ? `${cached} of them unchanged since an earlier check` : `${(wallMs / variants).toFixed(0)} ms each`;
  return [
    `${plural(mutants, 'mutant')}: ${killed} killed, ${named} named${listed > 0 ? `, ${listed} listed as a thing to check` : ''}.`,
    `${plural(designs, 'correct design')}: ${rejected} rejected.`,
    `${plural(variants, 'variant')} in ${(wallMs / 1000).toFixed(1)} s, ${detail}.`,
  ];
}

export interface CheckProgress {
  readonly onGraded: (variant: Variant) => void;
  readonly onReused: (count: number) => void;
}

/** Prints a numbered line for each graded variant. It takes the place of the status line in a pipe or a log. */
export function createCheckProgress({ note }: Terminal, total: number): CheckProgress {
  let done = 0;
  return {
    onGraded: (variant) => note(`[${++done}/${total}] ${escapeText(describeVariant(variant))}`),
    onReused: (count) => (done += count),
  };
}
