import type { Evidence, Mistake, WrongRow } from '#mistake';

/** Returns the last log index stored on each server in a failed test case, leader first. */
const lastIndicesOf = ({ inputs: { held } }: WrongRow): number[] => [...(held as readonly number[])];

/**
 * Whether every wrong result is a median of the indices sorted as strings, and at least one is not a numeric median.
 */
function matchesStringSort({ rows }: Evidence): boolean {
  const failures = rows({ tag: 'quorum-match' });
  const isMedian = (order: (indices: number[]) => number[], row: WrongRow): boolean =>
    medians(order(lastIndicesOf(row))).includes(row.value as number);
  return failures.every((row) => isMedian(sortAsStrings, row)) && failures.some((row) => !isMedian(sortAsNumbers, row));
}

const sortAsStrings = (indices: number[]): number[] => indices.sort();
const sortAsNumbers = (indices: number[]): number[] => indices.sort((a, b) => a - b);

/** Returns the lower and upper median, which differ in an even-sized cluster. The code may count from either end. */
function medians(sorted: readonly number[]): (number | undefined)[] {
  const half = Math.floor(sorted.length / 2);
  return [sorted[sorted.length - half - 1], sorted[half]];
}

export const mistake: Mistake = {
  id: 'L3-SORT-LEX',
  title: 'indices are sorted as strings, so 10 comes before 9',
  symptom:
    'Everything works up to index 9. From index 10 on, commitIndex is sometimes too low and sometimes too high. When it is too high, committed entries can be lost.',
  why: "JavaScript's sort() compares items as strings unless you pass a comparator. For one-digit numbers, the order is the same.",
  fix: 'Pass a numeric comparator to sort().',
  hints: [
    'What does [9, 10, 2].sort() give in JavaScript?',
    'A majority of the servers must have an index that is numerically at least commitIndex (Raft Fig. 2, last rule for leaders).',
    'Pass sort() a numeric comparator such as (a, b) => a - b, or count copies without sorting.',
  ],
  source: 'Raft Fig. 2',
  step: 1,
  affects: ['quorumMatch'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the wrong results match those from sorting the indices as strings',
      seen: matchesStringSort,
    },
    {
      kind: 'test',
      weight: 2,
      says: 'the results are wrong only when the indices have different numbers of digits',
      seen: ({ failed, passed }) =>
        failed('compares indices as numbers, not as strings') &&
        passed('finds the highest index stored on a majority') &&
        passed('requires more than half of the servers in any cluster size'),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the wrong index and the right index have different numbers of digits',
      seen: ({ rows }) =>
        rows({ kind: 'result', details: { call: 'quorumMatch' } }).some(
          ({ value, should }) => String(value).length !== String(should).length,
        ),
    },
  ],
};
