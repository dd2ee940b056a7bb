import glob from 'fast-glob';
import { readdir, rm, rmdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { Zip, ZipDeflate, zipSync } from 'fflate';
import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import type { Task, Results } from '../../../grading/results/model.ts';
import { maxPointsOf, roundPoints } from '../../../grading/results/points.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { ClassMark } from '../../../learning/report/formats/report-card.ts';
import { formats, type Format } from '../../../learning/report/formats/formats.ts';
import { renderFeedback, type Addressee, type PageFormat } from '../../../learning/report/html/page.ts';
import { fencedBlock, markdownText } from '../../../learning/report/markdown.ts';
import { plain } from '../../../learning/report/terminal/layout/paint.ts';
import { screenLines } from '../../../learning/report/terminal/screen-lines.ts';
import { taskView } from '../../../learning/report/views/view.ts';
import { formatLateness } from '../deadlines/deadline.ts';
import type { ClassResults } from '../marking/class-results.ts';
import { findPersonalMarks, rowsBySubmission, type ClassRow } from '../marking/class-rows.ts';
import type { MarkedDecision } from '../marking/decision.ts';
import { formatManualMark } from '../marking/manual-marks.ts';
import { describeScheme } from '../marking/scheme.ts';
import { putFile } from '../storage/put-file.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { missingTaskNotes, toRunResults } from './missing-task-feedback.ts';

export const FEEDBACK_ZIP = 'upload/feedback.zip';
export const REPORT = 'report.html';
/** A fixed local time gives the same bytes on every run and in every zone. */
const ZIP_TIME = '2000-01-01T12:00:00';
const OWN_MARKS = "Each member's own mark is in the gradebook.";
const NOT_ENTERED = 'This result was not entered in the gradebook, where you are excused or your mark is locked.';

/**
 * Writes each submission's reports to `students/<id>/`, and a zip of them for bulk upload to the course system. Every
 * report of an earlier run is rewritten or removed.
 */
export async function writeFeedback(
  root: string,
  out: string,
  results: ClassResults,
  requestedFormats: readonly Format[],
): Promise<void> {
  const { submissions, countedTasks } = results;
  const rows = rowsBySubmission(results.rows);
  const uploads = feedbackUploads(results);
  const chunks: Uint8Array[] = [];
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk);
  });
  const earlierFiles = await listReportNames(out);
  const usedFormats = formats.filter((one) => requestedFormats.includes(one) || earlierFiles.has(fileName(one)));
  for (const submission of submissions) {
    const { id } = submission;
    const folder = join(out, 'students', id);
    const result = toRunResults(submission, countedTasks);
    const addressee = addresseeOf(submission, rows.get(id) ?? [], results);
    const render = (format: PageFormat): Promise<string> => renderFeedback(format, result, root, addressee);
    const page = await render('html');
    await putFile(join(folder, REPORT), page);
    const mark = platformMarkOf(rows.get(id) ?? [], countedTasks);
    for (const format of usedFormats) {
      const file = join(folder, fileName(format));
      if (format.name === 'markdown') await putFile(file, await render('markdown'));
      else await putFile(file, mark && (await format.write({ result, root, mark })));
    }
    const upload = uploads.get(id);
    if (upload?.endsWith('.zip')) addToZip(zip, upload, zipSync({ [REPORT]: Buffer.from(page) }, { mtime: ZIP_TIME }));
    else if (upload)
      addToZip(zip, upload, Buffer.from(upload.endsWith('.md') ? textFeedback(addressee, result, root) : page));
  }
  const isEmpty = chunks.length === 0;
  zip.end();
  await putFile(join(out, FEEDBACK_ZIP), isEmpty ? null : Buffer.concat(chunks));
  await removeOtherReports(out, new Set(submissions.map(({ id }) => id)));
}

/** Returns the file names in all students' folders. A held student has no file that shows an earlier `--format`. */
async function listReportNames(out: string): Promise<ReadonlySet<string>> {
  return new Set((await glob('students/*/*', { cwd: out })).map((path) => basename(path)));
}

/** Returns the names of the reports to upload, by submission. A held or unidentified submission gets none. */
export function feedbackUploads(results: ClassResults): ReadonlyMap<string, string> {
  const rows = rowsBySubmission(results.rows);
  const isDecided = ({ member, decision }: ClassRow): boolean =>
    decision.kind !== 'held' && (member !== undefined || !results.settings.roster);
  return new Map(
    results.submissions.flatMap(({ id, feedbackFile }) =>
      feedbackFile !== undefined && rows.get(id)?.every(isDecided) ? [[id, feedbackFile] as const] : [],
    ),
  );
}

function addToZip(zip: Zip, name: string, contents: Uint8Array): void {
  const entry = new ZipDeflate(name);
  entry.mtime = ZIP_TIME;
  zip.add(entry);
  entry.push(contents, true);
}

/** Returns the name and the remarks to show in a report. Those of a team's report apply to all its authors. */
function addresseeOf(
  submission: StoredSubmission,
  authors: readonly ClassRow[],
  { countedTasks, settings }: ClassResults,
): Addressee {
  const { id, name = id } = submission;
  const lines = [
    ...describeOutcome(submission, authors),
    ...missingTaskNotes(submission, countedTasks),
    ...describeScheme(settings),
  ];
  return { name: escapeText(name), notes: lines.map(escapeText) };
}

function describeOutcome(submission: StoredSubmission, authors: readonly ClassRow[]): readonly string[] {
  const personal = findPersonalMarks(authors);
  const decisions = authors.filter((row) => !personal.includes(row)).map(({ decision }) => decision);
  const isShared = authors.length > 1;
  const [decision] = decisions;
  if (!decision) return [OWN_MARKS];
  const remarks = [...latenessNotes(submission), ...(submission.notes ?? [])];
  // The reason for a hold may name other students.
  if (decision.kind === 'held' || decisions.some(({ kind }) => kind === 'held'))
    return ['There is no mark yet: your instructor has to check something about this submission first.', ...remarks];
  if (decision.kind === 'nothing submitted') {
    const { tooLate } = submission;
    const why = tooLate ? `it was submitted at ${tooLate.submitted}, after the due date.` : decision.why;
    return [`Not graded: ${why}`, ...remarks];
  }
  const isExempt = !isShared && decision.entry?.isExcusedOrLocked;
  if (decision.manual)
    return [
      `Your instructor set your mark to ${formatManualMark(decision.entry ?? decision.manual)}. Reason: ${decision.manual.reason}`,
      ...(isExempt ? [NOT_ENTERED] : []),
      ...(submission.tasks.length > 0 ? ["That mark replaces the tests' points below."] : []),
    ];
  if (isExempt) return [NOT_ENTERED, ...remarks];
  // Every team's report has these words, so that they don't show which teams have an exception.
  return [
    isShared
      ? `${describeMark("Your team's work earns", decision)} ${OWN_MARKS}`
      : describeMark('Your mark is', decision),
    ...remarks,
  ];
}

function describeMark(opening: string, { points, rawPoints, entry }: MarkedDecision): string {
  const penalty = points === rawPoints ? '' : `, and the late penalty leaves ${points}`;
  if (!entry) return `${opening} ${plural(points, 'point')}.${penalty && ` The tests gave ${rawPoints}${penalty}.`}`;
  const mark = `${entry.mark} of ${entry.maximum}`;
  const steps = penalty + (entry.total === entry.maximum ? '' : `, which is ${mark} in the gradebook`);
  return `${opening} ${mark}.${steps && ` The tests gave ${rawPoints} of ${entry.total} points${steps}.`}`;
}

/** A sentence for each task that was graded although it was late. */
export function latenessNotes({ tasks }: StoredSubmission): readonly string[] {
  return tasks.flatMap(({ result, timing, isStarter }) =>
    timing?.secondsLate && !isStarter
      ? [
          `${shortId(result.task)}: ${formatLateness(timing.secondsLate)} hours late, penalty ${roundPoints(timing.penaltyPercent)}%.`,
        ]
      : [],
  );
}

function fileName({ name, extension }: Format): string {
  return `${name}${extension}`;
}

/** Removes the reports of submissions without a current result. Files that the grader didn't write are kept. */
async function removeOtherReports(out: string, current: ReadonlySet<string>): Promise<void> {
  const names = await readdir(join(out, 'students')).catch(() => []);
  for (const name of names.filter((one) => !current.has(one))) {
    const folder = join(out, 'students', name);
    for (const file of [REPORT, ...formats.map(fileName)])
      await rm(join(folder, file), { force: true }).catch(() => undefined);
    await rmdir(folder).catch(() => undefined);
  }
}

const WIDTH = 80;

/** Returns the mark and the terminal's screen for each task, as Markdown that also reads well as plain text. */
export function textFeedback({ name, notes }: Addressee, { tasks }: Results, root: string): string {
  const screens = tasks.map((task) =>
    fencedBlock(screenLines(taskView(task, root), { root, width: WIDTH, paint: plain })),
  );
  return `${[`# Feedback for ${markdownText(name)}`, ...notes.map(markdownText), ...screens].join('\n\n')}\n`;
}

/** Returns the mark for a submission's files in other formats, or null unless all its authors have the same mark. */
function platformMarkOf(authors: readonly ClassRow[], countedTasks: readonly Task[]): ClassMark | null {
  const [first, ...others] = authors.map(({ decision }) => decision);
  if (first?.kind !== 'marked') return null;
  if (!others.every((other) => other.kind === 'marked' && other.points === first.points)) return null;
  return {
    points: first.points,
    maxPoints: maxPointsOf(countedTasks),
    adjustedBy: first.manual ? 'instructor' : 'late penalty',
  };
}
