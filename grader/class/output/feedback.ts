import { readdir, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Zip, ZipDeflate, zipSync } from 'fflate';
import { formats, type Format } from '../../report/formats/formats.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import { renderFeedback, type Addressee, type PageFormat } from '../../report/html/page.ts';
import type { Task } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import type { ClassResults } from '../marking/class-results.ts';
import { describeRow, type ClassRow } from '../marking/class-rows.ts';
import { formatLateness } from '../deadlines/deadline.ts';
import type { MarkedDecision } from '../marking/decision.ts';
import { groupBy } from '../../support/group-by.ts';
import { formatManualMark } from '../marking/manual-marks.ts';
import { roundPoints } from '../marking/marks.ts';
import { putFile } from '../storage/put-file.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { missingTaskNotes, toRunResults } from './missing-task-feedback.ts';
import { textFeedback } from './text-feedback.ts';

export const FEEDBACK_ZIP = 'upload/feedback.zip';
export const REPORT = 'report.html';
/** A fixed local time gives the same bytes on every run and in every zone. */
const ZIP_TIME = '2000-01-01T12:00:00';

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
  const rows = rowsBySubmission(results);
  const uploads = feedbackUploads(results);
  const chunks: Uint8Array[] = [];
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk);
  });
  for (const submission of submissions) {
    const { id, tasks } = submission;
    const folder = join(out, 'students', id);
    const result = toRunResults(submission, countedTasks);
    const addressee = addresseeOf(submission, rows.get(id) ?? [], countedTasks);
    const render = (format: PageFormat): Promise<string> => renderFeedback(format, result, root, addressee);
    const page = await render('html');
    await putFile(join(folder, REPORT), page);
    const existing = await readdir(folder);
    for (const format of formats.filter((one) => requestedFormats.includes(one) || existing.includes(fileName(one)))) {
      const file = join(folder, fileName(format));
      if (format.name === 'markdown') await putFile(file, await render('markdown'));
      else await putFile(file, tasks.length === 0 ? null : await format.write({ result, root }));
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

function rowsBySubmission({ rows }: ClassResults): ReadonlyMap<string, readonly ClassRow[]> {
  return groupBy(rows, ({ submission }) => [submission?.id ?? '']);
}

/** Returns the names of the reports to upload, by submission. A held or unidentified submission gets none. */
export function feedbackUploads(results: ClassResults): ReadonlyMap<string, string> {
  const rows = rowsBySubmission(results);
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

/** Returns the student's name and the personal remarks to show in their report. */
function addresseeOf(
  submission: StoredSubmission,
  rows: readonly ClassRow[],
  countedTasks: readonly Task[],
): Addressee {
  const { id, name = id, notes = [] } = submission;
  const byTests = rows.filter(({ decision }) => !('manual' in decision));
  const lines = [
    ...rows.flatMap((row) => describeManualMark(row, rows.length > 1)),
    ...(byTests.length > 0 && byTests.length < rows.length ? ['For the other authors:'] : []),
    ...(byTests.length > 0 ? [...describeDecisions(submission, byTests), ...latenessNotes(submission), ...notes] : []),
    ...(byTests.length === 0 && submission.tasks.length > 0 ? ["That mark replaces the tests' points below."] : []),
    ...missingTaskNotes(submission, countedTasks),
  ];
  return { name: escapeText(name), notes: lines.map(escapeText) };
}

function describeManualMark(row: ClassRow, isShared: boolean): readonly string[] {
  const { decision } = row;
  if (decision.kind !== 'marked' || !decision.manual) return [];
  const { manual, entry } = decision;
  const mark = formatManualMark(entry ?? manual);
  return [
    `Your instructor set ${isShared ? `the mark of ${describeRow(row)}` : 'your mark'} to ${mark}. Reason: ${manual.reason}`,
    ...(entry?.isExcusedOrLocked ? describeMark(decision) : []),
  ];
}

/** The authors of a submission have the same points, but one of them may be held or excused. */
function describeDecisions({ tooLate }: StoredSubmission, rows: readonly ClassRow[]): readonly string[] {
  const decisions = rows.map(({ decision }) => decision);
  // The reason for a hold may name other students.
  if (decisions.some(({ kind }) => kind === 'held'))
    return ['There is no mark yet: your instructor has to check something about this submission first.'];
  const decision = decisions.find((one) => one.kind === 'marked' && !one.entry?.isExcusedOrLocked) ?? decisions[0];
  if (decision?.kind === 'marked') return describeMark(decision);
  if (tooLate) return [`Not graded: it was submitted at ${tooLate.submitted}, after the due date.`];
  return decision?.kind === 'nothing submitted' ? [`Not graded: ${decision.why}`] : [];
}

function describeMark({ points, rawPoints, entry }: MarkedDecision): readonly string[] {
  const penalty = points === rawPoints ? '' : `, and the late penalty leaves ${points}`;
  if (!entry)
    return [`Your mark is ${plural(points, 'point')}.${penalty && ` The tests gave ${rawPoints}${penalty}.`}`];
  if (entry.isExcusedOrLocked)
    return ['This result was not entered in the gradebook, where you are excused or your mark is locked.'];
  const mark = `${entry.mark} of ${entry.maximum}`;
  const steps = penalty + (entry.total === entry.maximum ? '' : `, which is ${mark} in the gradebook`);
  return [`Your mark is ${mark}.${steps && ` The tests gave ${rawPoints} of ${entry.total} points${steps}.`}`];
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
