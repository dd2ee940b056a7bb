import { capitalize, plural } from '../../../base/text/grammar.ts';
import { logLines } from '../../../explain/transcript/event-log.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { isRun } from '../views/failure/failure-view.ts';
import type { NextView } from '../views/next-view.ts';
import type { ScorecardView } from '../views/scorecard-view.ts';
import { TEXT } from '../views/shared-texts.ts';
import type { StepsView } from '../views/steps-view.ts';
import { taskView, type DiagnosisView, type ProblemView, type TaskView, type TestView } from '../views/view.ts';
import { linesOf } from './layout/blocks.ts';
import { fitFrame } from './layout/code-lines.ts';
import { codeBlocks } from './counterexample-lines.ts';
import { causeLines, failureLines } from './failure-lines.ts';
import { paintMark, type Paint, type ReportOptions } from './layout/paint.ts';
import { pathLines } from './path-lines.ts';
import { padTo, widthOf, wrap, wrapAfter, readingWidth } from './layout/wrap.ts';

const MARK_WIDTH = 4;
const COLUMN_GAP = 2;
const NAME_WIDTH_MIN = 24;
const SOURCE_WIDTH_MIN = 30;
const DETAIL_INDENT = '      ';
/**
 * Maximum number of lines per task for the events of failing runs. Runs that don't fit get a replay command instead.
 */
const SCHEDULE_LINES_MAX = 50;

const UNNOTICED_TYPE_ERROR = 'This costs no points, but it may be a bug that the tests miss.';

/** Formats the detailed report of one task. */
export function taskLines(result: TaskResult, options: ReportOptions): readonly string[] {
  return taskViewLines(taskView(result, options.root), options);
}

export function taskViewLines(task: TaskView, options: ReportOptions): readonly string[] {
  // `standIns` are notices about how the task was graded.
  const { problem, notRun, standIns, typeErrors, steps, results, cause, diagnoses, next } = task;
  return [
    titleLine(task, options),
    ...(problem ? problemLines(problem, options) : []),
    ...(notRun ? ['  · not run'] : []),
    ...standIns.flatMap((text) => wrapAfter('  · ', text, options.width)),
    ...typeErrors.flatMap((text) => typeErrorLines(text, options)),
    ...(task.isComplete && typeErrors.length > 0 ? wrapAfter('    ', UNNOTICED_TYPE_ERROR, options.width) : []),
    ...resultLines(results, options),
    ...withheldLines(task, options),
    ...(cause ? ['', ...causeLines(cause, options).map((line) => `  ${line}`)] : []),
    ...wholePathLines(task, options),
    ...diagnosisLines(diagnoses, options),
    ...printedLines(task, options),
    ...(steps ? stepListLines(steps, options) : []),
    ...(task.scorecard ? scorecardLines(task.scorecard, options) : []),
    ...(next ? nextLines(next, options) : []),
  ];
}

/** Formats the whole paths of the counterexample's calls that the short report quotes, or that printed. */
function wholePathLines({ counterexample }: TaskView, options: ReportOptions): readonly string[] {
  if (!counterexample) return [];
  if (counterexample.paths.length === 0) return linesOf(codeBlocks({ ...counterexample, location: null }, options));
  const { paths, excerpt, file, setting } = counterexample;
  const isQuoted = (number: number | null): boolean =>
    number !== null && excerpt.some((path) => path.number === number);
  const shown = paths.filter(({ isDeciding, number, prints }) => isDeciding || isQuoted(number) || prints.length > 0);
  if (shown.length === 0) return [];
  return ['', ...wrapAfter('  ', setting, options.width), ...shown.flatMap((path) => pathLines(path, file, options))];
}

export function typeErrorLines(text: string, { width, paint }: ReportOptions): readonly string[] {
  return wrap(text, width - MARK_WIDTH).map((line, i) => `  ${i === 0 ? paint.warn('!') : ' '} ${paint.strong(line)}`);
}

export function titleLine(
  { id, title, tests, points, isComplete, isCached, isPartial }: TaskView,
  { width, paint }: ReportOptions,
): string {
  const left = `${id} ${title}${isCached ? ' (cached)' : ''}`;
  const totals = isPartial ? 'counting the points…' : `${tests}, ${points}`;
  const right = !isPartial && widthOf(left + totals) + COLUMN_GAP > width ? points : totals;
  const gap = ' '.repeat(Math.max(2, Math.min(width, 100) - widthOf(left) - widthOf(right)));
  return paint.strong(left) + gap + (isComplete ? paint.good(right) : right);
}

function withheldLines({ withheldNotice }: TaskView, { width, paint }: ReportOptions): readonly string[] {
  return withheldNotice === '' ? [] : wrapAfter('  ', withheldNotice, width).map(paint.strong);
}

function problemLines(
  { message, frame, caret, conclusion }: ProblemView,
  { width, paint }: ReportOptions,
): readonly string[] {
  return [
    ...wrapAfter(`  ${paint.bad('✗')} `, message, width, '    '),
    ...fitFrame(frame, caret, Math.max(width - DETAIL_INDENT.length, 20)).map((line) => DETAIL_INDENT + line),
    '',
    ...wrapAfter('  ', conclusion, width).map(paint.strong),
  ];
}

function resultLines(results: readonly TestView[], options: ReportOptions): readonly string[] {
  const columns = columnsFor(results, options.width);
  const omittedRuns = findOmittedRuns(results);
  return results.flatMap((test) => [
    ...testLines(test, columns, options.paint),
    ...detailLines(test, options.width - DETAIL_INDENT.length, omittedRuns.has(test) ? test.replay : undefined).map(
      (line) => `${DETAIL_INDENT}${line}`,
    ),
  ]);
}

/**
 * Returns the tests whose schedules don't fit. The shortest run is always shown, since it often exposes the same
 * mistake.
 */
function findOmittedRuns(results: readonly TestView[]): ReadonlySet<TestView> {
  const runs = results
    .flatMap((test) =>
      test.failure && isRun(test.failure) ? [{ test, lines: logLines(test.failure.schedule).length }] : [],
    )
    .sort((a, b) => a.lines - b.lines);
  let totalLines = 0;
  return new Set(
    runs.filter(({ lines }, i) => (totalLines += lines) > SCHEDULE_LINES_MAX && i > 0).map(({ test }) => test),
  );
}

interface Columns {
  readonly names: number;
  readonly sources: number;
}

/** Computes the widths of the name and citation columns. Names have priority when space is short. */
function columnsFor(results: readonly TestView[], width: number): Columns {
  const names = Math.max(...results.map((test) => widthOf(labelOf(test))));
  const sources = Math.max(...results.map(({ source }) => widthOf(source)));
  const availableWidth = width - MARK_WIDTH - COLUMN_GAP;
  const nameWidth = Math.min(names, Math.max(NAME_WIDTH_MIN, availableWidth - Math.min(sources, SOURCE_WIDTH_MIN)));
  return { names: nameWidth, sources: Math.max(availableWidth - nameWidth, SOURCE_WIDTH_MIN) };
}

function testLines(test: TestView, { names, sources }: Columns, paint: Paint): readonly string[] {
  const painted = paintMark(test, paint);
  const left = wrap(labelOf(test), names);
  const right = wrap(test.source, sources);
  return Array.from({ length: Math.max(left.length, right.length) }, (_, i) => {
    const mark = i === 0 ? `  ${painted} ` : ' '.repeat(MARK_WIDTH);
    const source = right[i];
    return (
      mark + (source === undefined ? (left[i] ?? '') : padTo(left[i] ?? '', names + COLUMN_GAP) + paint.dim(source))
    );
  });
}

/** Returns the test's title with its note, such as `(timeout)`. */
function labelOf({ name, note }: TestView): string {
  return note === '' ? name : `${name} (${note})`;
}

function detailLines({ failure, sameAs }: TestView, width: number, replayCommand?: string): readonly string[] {
  if (failure) return failureLines(failure, width, replayCommand);
  return sameAs ? wrap(`${capitalize(TEXT.sameAs)} “${sameAs.name}” above.`, width) : [];
}

/** Formats each likely mistake with the evidence for it (`signals`). */
function diagnosisLines(diagnoses: readonly DiagnosisView[], { width, paint }: ReportOptions): readonly string[] {
  const lines = diagnoses.flatMap(({ lead, title, signals }) => [
    ...wrap(`${lead}: ${title}`, width - 2).map((line) => `  ${paint.strong(line)}`),
    ...wrapAfter('    ', `${plural(signals.length, 'sign')}: ${signals.join('; ')}`, width),
  ]);
  return lines.length > 0 ? ['', ...lines] : [];
}

export function nextLines({ sentence, commands }: NextView, { width, paint }: ReportOptions): readonly string[] {
  const room = width - 4 - COLUMN_GAP - Math.max(0, ...commands.map(({ does }) => widthOf(does)));
  const widths = commands.map(({ command }) => widthOf(command));
  const fitting = widths.filter((one) => one <= room);
  const column = Math.max(0, ...(fitting.length > 0 ? fitting : widths)) + COLUMN_GAP;
  // A command that leaves no room for the descriptions gets a line of its own.
  const rows = commands.flatMap(({ command, does }) =>
    widthOf(command) + COLUMN_GAP <= column ? [padTo(command, column) + does] : [command, padTo('', column) + does],
  );
  return [
    '',
    ...(sentence === '' ? [] : wrap(sentence, width - 2).map((line) => `  ${paint.strong(line)}`)),
    ...rows.flatMap((row) => wrapAfter('    ', row, width)),
  ];
}

/** Formats the current step and the list of all steps. */
function stepListLines({ heading, rows }: StepsView, { width, paint }: ReportOptions): readonly string[] {
  return [
    '',
    ...wrapAfter('  ', heading, width).map(paint.strong),
    ...rows.flatMap(({ label, ...row }) => wrapAfter(`    ${paintMark(row, paint)} `, label, width, '      ')),
  ];
}

/** Formats the current step and how much passes, for a screen that needs its space for a failure. */
export function stepSummaryLines({ heading, tally }: StepsView, { width }: ReportOptions): readonly string[] {
  return wrap(tally === '' ? heading : `${heading} (${tally})`, width);
}

/** Formats the code's console output. A report that lists no tests gets only the command that shows it. */
export function printedLines(
  { rerunArguments, printed, results }: TaskView,
  { width }: ReportOptions,
): readonly string[] {
  if (printed.length === 0) return [];
  if (results.length === 0)
    return wrapAfter('  ', `${countPrints(printed)} To see it: npx grade ${rerunArguments} --details`, width);
  return printed.flatMap(({ heading, lines }) => [
    '',
    ...wrapAfter('  ', `${heading}:`, width),
    ...lines.flatMap((line) => wrapAfter('    ', line, width)),
  ]);
}

export function countPrints(printed: TaskView['printed']): string {
  return `Your code printed in ${plural(printed.length, 'test')}.`;
}

const GAP = '  ';

/** Formats the scorecard as a table. In a narrow window, each label gets a line of its own. */
function scorecardLines(
  { title, headings, rows, notes }: ScorecardView,
  { width, paint }: ReportOptions,
): readonly string[] {
  const heading = { label: title, ...headings };
  const columnWidth = (column: keyof typeof heading): number =>
    Math.max(...[heading, ...rows].map((row) => widthOf(row[column])));
  const figuresOf = ({ value, reference }: typeof heading): string =>
    value.padStart(columnWidth('value')) + GAP + reference.padStart(columnWidth('reference'));
  const labelWidth = columnWidth('label') + 4 + GAP.length;
  const fits = labelWidth + widthOf(figuresOf(heading) + GAP) + columnWidth('difference') <= width;
  const rowLines = (label: string, figures: string, paintLabel = (text: string): string => text): readonly string[] =>
    fits ? [paintLabel(padTo(label, labelWidth)) + figures] : [paintLabel(label), `      ${figures}`];
  const painters = { good: paint.good, open: paint.warn, aside: paint.dim };
  return [
    '',
    ...rowLines(`  ${title}`, paint.dim(figuresOf(heading) + GAP + heading.difference), paint.strong),
    ...rows.flatMap((row) =>
      rowLines(`    ${row.label}`, figuresOf(row) + (row.difference && GAP + painters[row.tone](row.difference))),
    ),
    ...notes.flatMap((note) => wrap(note, readingWidth(width) - 4)).map((line) => `    ${paint.dim(line)}`),
  ];
}
