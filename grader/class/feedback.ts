import { readdir, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Zip, ZipDeflate } from 'fflate';
import { formats, type Format } from '../report/formats/formats.ts';
import { escapeText } from '../support/escape.ts';
import { renderFeedback, type Addressee, type PageFormat } from '../report/html/page.ts';
import { shortId } from '../workbook/task-id.ts';
import { toRunResults, type ClassResults } from './class-results.ts';
import { formatLateness } from './deadline.ts';
import { markOf, roundPoints } from './marks.ts';
import { putFile } from './put-file.ts';
import type { StoredSubmission } from './stored.ts';

export const FEEDBACK_ZIP = 'upload/feedback.zip';
const REPORT = 'report.html';

/**
 * Writes each submission's reports to `students/<id>/`, and a zip of them for bulk upload to the course system. Every
 * report of an earlier run is rewritten or removed.
 */
export async function writeFeedback(
  root: string,
  out: string,
  { submissions }: ClassResults,
  requestedFormats: readonly Format[],
): Promise<void> {
  const chunks: Uint8Array[] = [];
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk);
  });
  for (const submission of submissions) {
    const { id, tasks, feedbackFile } = submission;
    const folder = join(out, 'students', id);
    const result = toRunResults(submission);
    const render = (format: PageFormat): Promise<string> =>
      renderFeedback(format, result, root, addresseeOf(submission));
    const page = await render('html');
    await putFile(join(folder, REPORT), page);
    const existing = await readdir(folder);
    for (const format of formats.filter((one) => requestedFormats.includes(one) || existing.includes(fileName(one)))) {
      const file = join(folder, fileName(format));
      if (format.name === 'markdown') await putFile(file, await render('markdown'));
      else await putFile(file, tasks.length === 0 ? null : await format.write({ result, root }));
    }
    if (feedbackFile !== undefined)
      addToZip(zip, feedbackFile, feedbackFile.endsWith('.md') ? await render('markdown') : page);
  }
  const isEmpty = chunks.length === 0;
  zip.end();
  await putFile(join(out, FEEDBACK_ZIP), isEmpty ? null : Buffer.concat(chunks));
  await removeOtherReports(out, new Set(submissions.map(({ id }) => id)));
}

function addToZip(zip: Zip, name: string, text: string): void {
  const entry = new ZipDeflate(name);
  // A fixed local time gives the same bytes on every run and in every zone.
  entry.mtime = '2000-01-01T12:00:00';
  zip.add(entry);
  entry.push(Buffer.from(text), true);
}

/** Returns the student's name and the personal remarks to show in their report. */
function addresseeOf(submission: StoredSubmission): Addressee {
  const { id, name = id, problem, tasks, tooLate, notes = [] } = submission;
  const { points, rawPoints } = markOf(submission);
  const lines = [
    ...(tooLate ? [`Not graded: it was submitted at ${tooLate.submitted}, after the due date.`] : []),
    ...(tasks.length === 0 && !tooLate ? [`Not graded: ${problem ?? 'it has no file for the assigned tasks.'}`] : []),
    ...(points === rawPoints ? [] : [`Your mark is ${points} points: ${rawPoints} before the late penalty.`]),
    ...latenessNotes(submission),
    ...notes,
  ];
  return { name: escapeText(name), notes: lines.map(escapeText) };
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

function fileName({ name, ending }: Format): string {
  return `${name}${ending}`;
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
