import { diffArrays } from 'diff';

/** A line of one text, of the other, or of both. */
export interface DiffLine {
  readonly of: 'both' | 'first' | 'second';
  readonly text: string;
}

/** Diffing is quadratic in the number of edits. Past this limit, all lines between the common ends count as changed. */
const EDITS_MAX = 2000;

/** Computes a line diff from a longest common subsequence (LCS), ignoring line endings. */
export function lineDiff(first: string, second: string): readonly DiffLine[] {
  const a = linesOf(first);
  const b = linesOf(second);
  const shorter = Math.min(a.length, b.length);
  let head = 0;
  while (head < shorter && a[head] === b[head]) head += 1;
  let tail = 0;
  while (tail < shorter - head && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail += 1;
  return [
    ...tagLines('both', a.slice(0, head)),
    ...diffByLcs(a.slice(head, a.length - tail), b.slice(head, b.length - tail)),
    ...tagLines('both', a.slice(a.length - tail)),
  ];
}

function linesOf(text: string): string[] {
  const lines = text.split(/\r?\n/);
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

function tagLines(of: DiffLine['of'], lines: readonly string[]): readonly DiffLine[] {
  return lines.map((text) => ({ of, text }));
}

function diffByLcs(a: string[], b: string[]): readonly DiffLine[] {
  const changes = diffArrays(a, b, { maxEditLength: EDITS_MAX });
  if (!changes) return [...tagLines('first', a), ...tagLines('second', b)];
  return changes.flatMap(({ added, removed, value }) => tagLines(added ? 'second' : removed ? 'first' : 'both', value));
}

/** Number of unchanged lines shown around each difference. */
const CONTEXT_LINES = 3;

export interface Hunk {
  /** The hunk's 1-based starting line in the first file; `second` is that in the second file. */
  readonly first: number;
  readonly second: number;
  readonly lines: readonly DiffLine[];
}

/** Splits a diff into hunks with context lines. */
export function hunksOf(diff: readonly DiffLine[]): readonly Hunk[] {
  const isNear = diff.map((_, i) =>
    diff.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1).some(({ of }) => of !== 'both'),
  );
  const hunks: (Hunk & { lines: DiffLine[] })[] = [];
  let [first, second] = [1, 1];
  for (const [i, line] of diff.entries()) {
    if (isNear[i]) {
      if (i === 0 || !isNear[i - 1]) hunks.push({ first, second, lines: [] });
      hunks.at(-1)?.lines.push(line);
    }
    if (line.of !== 'second') first += 1;
    if (line.of !== 'first') second += 1;
  }
  return hunks;
}

/** Returns the number of added or removed lines between two texts, whichever is larger. */
export function differingLines(text: string, other: string): number {
  const lines = lineDiff(text, other);
  const count = (side: 'first' | 'second'): number => lines.filter(({ of }) => of === side).length;
  return Math.max(count('first'), count('second'));
}
