import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import Papa from 'papaparse';
import { groupBy } from '../../../base/group-by.ts';
import { sortAndTruncate } from '../list-names.ts';

/** A row of scores.csv by heading, without the ` of 20` in the headings. `total` is that number for `points`. */
export type ScoreRow = Readonly<Record<string, string>>;

/** The columns that identify a row, starting with the most reliable. */
const IDENTITY_HEADINGS = ['email', 'login', 'id', 'name', 'submission'];

/** Reads the marks of the last finished run. Unlike the stored results, they survive an interrupted one. */
export async function readScoreRows(out: string): Promise<readonly ScoreRow[]> {
  const text = await readFile(join(out, 'scores.csv'), 'utf8').catch(() => '');
  const total = /points of ([\d.]+)/.exec(text)?.[1] ?? '';
  return Papa.parse<ScoreRow>(text, {
    header: true,
    skipEmptyLines: true,
    transformHeader: (heading) => heading.replace(/ of [\d.]+$/, ''),
  }).data.map((row) => ({ ...row, total }));
}

/** Returns two rows' marks, each empty if there is none. They are in points unless they were and are in a gradebook. */
export function compareMarks(
  before: ScoreRow,
  after: ScoreRow,
): { readonly from: string; readonly to: string; readonly isScaled: boolean } {
  const isScaled = [before, after].every((row) => !row['points'] || row['gradebook mark']);
  const [from = '', to = ''] = [before, after].map((row) => row[isScaled ? 'gradebook mark' : 'points']);
  return { from, to, isScaled };
}

/** Returns a line for each kind of change, losses first. */
export function describeMarkChanges(before: readonly ScoreRow[], after: readonly ScoreRow[]): readonly string[] {
  if (before.length === 0) return [];
  const changes = pairRows(before, after).flatMap((pair) => {
    const { from, to } = compareMarks(...pair);
    if (from === to) return [];
    const row = pair[to ? 1 : 0];
    const name = row['name'] || row['login'] || row['email'] || row['id'] || row['submission'];
    const [absentFrom, absentTo] = pair.map(({ decision }) => (decision === 'held' ? 'held' : 'no mark'));
    return { kind: kindOfChange(from, to), text: `${name} ${from || absentFrom} → ${to || absentTo}` };
  });
  return ['removed', 'lowered', 'raised', 'added'].flatMap((kind) => {
    const texts = changes.filter((change) => change.kind === kind).map(({ text }) => text);
    // No file has the earlier marks any more, so only the list of new ones is shortened.
    const shown = kind === 'added' ? sortAndTruncate(texts) : texts.sort();
    return shown.length > 0 ? `Marks ${kind}: ${shown.join(', ')}.` : [];
  });
}

function kindOfChange(from: string, to: string): string {
  if (to === '') return 'removed';
  if (from === '') return 'added';
  return Number(to) < Number(from) ? 'lowered' : 'raised';
}

/** Pairs each student's rows, even if the roster or the submission's name has changed. A missing row is empty. */
export function pairRows(
  before: readonly ScoreRow[],
  after: readonly ScoreRow[],
): readonly (readonly [ScoreRow, ScoreRow])[] {
  const [earlier, later] = [new Set(before), new Set(after)];
  const pairs: (readonly [ScoreRow, ScoreRow])[] = [];
  for (const heading of IDENTITY_HEADINGS) {
    const groups = groupBy([...earlier, ...later], (row) => [row[heading] ?? '']);
    for (const [value, [first, second, third]] of groups) {
      if (!value || !first || !second || third || !earlier.has(first) || !later.has(second)) continue;
      pairs.push([first, second]);
      earlier.delete(first);
      later.delete(second);
    }
  }
  return [...pairs, ...[...earlier].map((row) => [row, {}] as const), ...[...later].map((row) => [{}, row] as const)];
}
