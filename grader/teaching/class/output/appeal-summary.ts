import { plural } from '../../../base/text/grammar.ts';
import type { ClassResults } from '../marking/class-results.ts';
import { describeRow, type ClassRow } from '../marking/class-rows.ts';
import { uploadedEntry } from '../marking/decision.ts';
import { fillGradebook, GRADEBOOK_FILE } from './gradebook.ts';
import { compareMarks, pairRows, type ScoreRow } from './mark-changes.ts';

/** The marks that an appeal is compared with. */
export interface OriginalScores {
  /** Their folder, as the user wrote it. */
  readonly folder: string;
  readonly rows: readonly ScoreRow[];
}

/** Narrows the results to these submissions and their authors. */
export function selectResults(results: ClassResults, ids: readonly string[]): ClassResults {
  return {
    ...results,
    submissions: results.submissions.filter(({ id }) => ids.includes(id)),
    rows: results.rows.filter((row) => isRowOf(row, ids)),
    warnings: results.warnings.filter(({ submission }) => submission !== undefined && ids.includes(submission)),
  };
}

/** Returns a line with the mark of each author of these submissions. `scores` are the `results` as read from scores.csv. */
export function describeMarks(
  results: ClassResults,
  scores: readonly ScoreRow[],
  ids: readonly string[],
  original?: OriginalScores,
): readonly string[] {
  const pairs = pairRows(original?.rows ?? [], scores);
  return results.rows.flatMap((row, i) => {
    if (!isRowOf(row, ids)) return [];
    const [before = {}, after = {}] = pairs.find((pair) => pair[1] === scores[i]) ?? [];
    const mark = row.isPending ? 'no result' : describeDecision(row, after);
    return `Mark of ${describeRow(row)}: ${mark}.${original ? ` ${describeChange(before, after, original.folder)}` : ''}`;
  });
}

/** Says what the gradebook has for these submissions, and whether earlier appeals have added to it. */
export function describeAppealGradebook(results: ClassResults, ids: readonly string[]): readonly string[] {
  const own = fillGradebook(selectResults(results, ids));
  if (!own) return [];
  const count = results.rows.filter((row) => !isRowOf(row, ids) && uploadedEntry(row.decision)).length;
  if (count === 0) return [own.summary];
  const others = `${plural(count, 'mark')} from earlier appeals`;
  return [own.csv === null ? `${GRADEBOOK_FILE} has only ${others}.` : `${own.summary} The file also has ${others}.`];
}

function isRowOf({ label, member }: ClassRow, ids: readonly string[]): boolean {
  const submission = member ? member.submission : label;
  return submission !== null && ids.includes(submission);
}

function describeDecision({ decision, submission }: ClassRow, score: ScoreRow): string {
  if (decision.kind === 'held') return 'held';
  if (decision.kind === 'nothing submitted') return `none (${decision.why.replace(/\.$/, '')})`;
  const entry = uploadedEntry(decision);
  const mark = entry ? `${entry.mark} of ${entry.maximum}` : describePoints(score);
  if (!decision.manual) return mark;
  const byTests = submission?.tasks.length ? ` (the tests give ${plural(decision.rawPoints, 'point')})` : '';
  return `${mark}, set by hand${byTests}`;
}

function describeChange(before: ScoreRow, after: ScoreRow, folder: string): string {
  const { from, to, isScaled } = compareMarks(before, after);
  if (from === '') {
    const wasHeld = before['remark']?.startsWith('Held: ');
    return wasHeld
      ? `It is ${to === '' && after['decision'] === 'held' ? 'also ' : ''}held in ${folder}.`
      : `There is no mark in ${folder} to compare it with.`;
  }
  const earlier = isScaled ? from : describePoints(before);
  if (to === '' || (!isScaled && before['total'] !== after['total'])) return `Changed: it is ${earlier} in ${folder}.`;
  if (Number(from) === Number(to)) return `Unchanged: it is the same in ${folder}.`;
  return `${Number(to) < Number(from) ? 'Lowered' : 'Raised'}: it is ${earlier} in ${folder}.`;
}

function describePoints({ points, total }: ScoreRow): string {
  return `${points} of ${total} points`;
}
