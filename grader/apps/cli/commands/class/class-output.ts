import { join, resolve } from 'node:path';
import { groupByMistake, type ClassResults } from '../../../../teaching/class/marking/class-results.ts';
import { describeRow, type ClassRow } from '../../../../teaching/class/marking/class-rows.ts';
import {
  describeAppealGradebook,
  describeMarks,
  selectResults,
} from '../../../../teaching/class/output/appeal-summary.ts';
import { FEEDBACK_ZIP, feedbackUploads, REPORT } from '../../../../teaching/class/output/feedback.ts';
import { describeHold } from '../../../../teaching/class/marking/holds.ts';
import { describeMarkChanges, readScoreRows } from '../../../../teaching/class/output/mark-changes.ts';
import { groupHolds, groupWarnings } from '../../../../teaching/class/marking/notices.ts';
import { writeResults, type WriteRequest } from '../../../../teaching/class/output/write-results.ts';
import { loadMistakes, type LoadedMistake } from '../../../../grading/diagnosis/load-mistakes.ts';
import type { Format } from '../../../../learning/report/formats/formats.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { wrap } from '../../../../learning/report/terminal/layout/wrap.ts';
import { messageOf } from '../../../../base/text/message-of.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import { requireFormat } from '../../actions/documents.ts';
import { readGradedTasks } from '../../../../teaching/class/planning/same-assignment.ts';
import type { CommandContext } from '../../command-context.ts';
import { shownPath } from '../../terminal/shown-path.ts';

const MISTAKES_SHOWN_MAX = 3;
/** Limits for held marks and for warnings. The page has the rest. */
const NOTICES_MAX = 10;
const NAMES_MAX = 8;

/** Parses `--format`. Drops HTML, because every submission gets an HTML report anyway. */
export function parseFormats(argument: string | undefined): readonly Format[] {
  const chosen = (argument?.split(',') ?? []).map(requireFormat).filter(({ name }) => name !== 'html');
  if (chosen.some(({ name }) => name === 'classroom50'))
    throw new UsageError('Classroom 50 takes results only from its own runner, one submission at a time.');
  return chosen;
}

/**
 * Loads the known mistakes. On failure, prints the error and returns none, so that grading continues without diagnoses.
 */
export async function tryLoadMistakes({ root, terminal }: CommandContext): Promise<readonly LoadedMistake[]> {
  try {
    return await loadMistakes(root);
  } catch (error) {
    terminal.note(messageOf(error));
    return [];
  }
}

export function printNotices({ terminal }: CommandContext, notices: readonly string[]): void {
  for (const notice of notices) terminal.print(wrap(escapeText(notice), terminal.width));
}

type ReportRequest = Omit<WriteRequest, 'root'>;

/** Writes an appeal's pages and tables, and prints the marks of the submissions `ids` beside those in `folder`. */
export async function reportAppeal(
  context: CommandContext,
  request: ReportRequest,
  ids: readonly string[],
  folder: string,
): Promise<void> {
  const { root, cwd, terminal } = context;
  const source = resolve(cwd, folder);
  const attemptedByOthers = (await readGradedTasks(source, request.settings)).flat();
  const { results } = await writeResults({
    ...request,
    root,
    shownOut: shownPath({ cwd }, request.out),
    attemptedByOthers,
  });
  const own = selectResults(results, ids);
  const original = { folder, rows: await readScoreRows(source) };
  printNotices(context, [
    ...describeMarks(results, await readScoreRows(request.out), ids, original),
    ...describeDoubts(own),
    ...describeAppealGradebook(results, ids),
  ]);
  const out = shownPath({ cwd }, request.out);
  terminal.print(own.submissions.map(({ id }) => escapeText(`Open ${join(out, 'students', id, REPORT)}.`)));
}

/** Writes the class's pages and tables, and prints a summary with the marks of the submissions `selectedIds`. */
export async function reportClassResults(
  { root, cwd, terminal }: CommandContext,
  request: ReportRequest,
  selectedIds: readonly string[] = [],
): Promise<void> {
  const { shard } = request.settings;
  // A shard's folder covers different students from run to run.
  const earlierScores = shard ? [] : await readScoreRows(request.out);
  const out = shownPath({ cwd }, request.out);
  const { results, gradebook } = await writeResults({ ...request, root, shownOut: out });
  const { rows, sameCode, settings } = results;
  const topMistakes = groupByMistake(results, request.mistakes).slice(0, MISTAKES_SHOWN_MAX);
  const unnamed = results.unnamedFailures.filter(({ submissions }) => submissions.length > 1);
  const uploads = shard ? 0 : feedbackUploads(results).size;
  const scores = await readScoreRows(request.out);
  const wrapAll = (notices: readonly string[]): readonly string[] =>
    notices.flatMap((notice) => wrap(escapeText(notice), terminal.width));
  terminal.print([
    describeDecisions(rows, settings.roster !== undefined),
    ...wrapAll([
      ...describeMarks(results, scores, selectedIds),
      ...describeMarkChanges(earlierScores, scores),
      ...describeDoubts(results),
    ]),
    ...(topMistakes.length > 0 ? ['The commonest mistakes:'] : []),
    ...topMistakes.flatMap(({ mistake, task, submissions: affected }) =>
      wrap(`  ${affected.length} × ${shortId(task)}: ${escapeText(mistake.title)}`, terminal.width),
    ),
    ...wrapAll([
      ...(unnamed.length > 0
        ? [`The page lists ${plural(unnamed.length, 'shared failure')} without a hint, and the command that adds one.`]
        : []),
      ...(sameCode.length > 0 ? [`The page lists ${plural(sameCode.length, 'set')} of files with the same code.`] : []),
      ...(gradebook ? [gradebook.summary] : []),
      ...(uploads > 0 ? [`${FEEDBACK_ZIP}: ${plural(uploads, 'report')}, named for a bulk upload.`] : []),
    ]),
    ...(shard
      ? wrapAll([
          `This is part ${shard.index}/${shard.of}, so upload nothing from ${out}. When all parts are graded, combine them with \`npx grade class merge <parts> --out <folder>\`.`,
        ])
      : [`Open ${join(out, 'index.html')}; the points are in ${join(out, 'scores.csv')}.`]),
  ]);
}

/** The Held lines, and then the Check lines. */
function describeDoubts({ rows, warnings }: ClassResults): readonly string[] {
  const held = groupHolds(rows).map(
    (group) => `Held ${listNames(group.rows.map(describeRow))}: ${describeHold(group.hold)}`,
  );
  const checks = groupWarnings(warnings).map(
    ({ submissions, text }) => `${`Check ${listNames(submissions)}`.trim()}: ${text}`,
  );
  return [...limit(held, 'reasons for holding marks'), ...limit(checks, 'to check')];
}

/** Such as `27 marked, 2 held, 1 with nothing to grade.` */
function describeDecisions(rows: readonly ClassRow[], hasRoster: boolean): string {
  const labels = rows.map(({ decision: { kind }, member, isPending }) => {
    if (isPending) return 'not graded yet';
    if (hasRoster && !member) return 'matched to nobody';
    return kind === 'nothing submitted' ? 'with nothing to grade' : kind;
  });
  const order = ['marked', 'held', 'with nothing to grade', 'matched to nobody', 'not graded yet'];
  const counts = order.map((label) => ({ label, count: labels.filter((one) => one === label).length }));
  return `${counts.flatMap(({ label, count }, i) => (count > 0 || i === 0 ? `${count} ${label}` : [])).join(', ')}.`;
}

function listNames(names: readonly string[]): string {
  if (names.length <= NAMES_MAX) return names.join(', ');
  return `${names.slice(0, NAMES_MAX - 1).join(', ')} and ${names.length - NAMES_MAX + 1} others`;
}

function limit(notices: readonly string[], what: string): readonly string[] {
  if (notices.length <= NOTICES_MAX) return notices;
  return [...notices.slice(0, NOTICES_MAX), `The page lists ${notices.length - NOTICES_MAX} more ${what}.`];
}
