import { describe, expect, test } from 'vitest';
import * as reference from '../../../../solutions/task-19-fault-threshold/fault-threshold.ts';
import { bindTo, type HiddenTestResult } from '../../../testing/harness/fake-binding.ts';
import { pbftReference, thresholdBinding } from '../../../testing/harness/threshold-binding.ts';
import { replicasOf, subsetsOf, type ThresholdPart } from './parts.ts';
import { isLive, isSafe } from './quorum-properties.ts';
import { rangeRow, sizeRow, verdictsRow } from './rows.ts';
import { thresholdRules } from './rules.ts';
import type { Row } from '../../../harness/suite/row.ts';

async function gradeRow(
  part: { readonly [Name in keyof ThresholdPart]?: (...args: never[]) => unknown },
  row: Row,
): Promise<HiddenTestResult> {
  const { table, runTest } = bindTo(
    () => ({ ...reference, ...part }),
    import.meta.filename,
    thresholdBinding(pbftReference),
  );
  return runTest(() => table({ rule: thresholdRules.overlap, rows: [row] }));
}

const failureText = async (result: unknown, row: Row): Promise<string | undefined> =>
  (await gradeRow({ quorumRange: () => result, verify: () => result }, row)).failure?.got;

describe('isSafe and isLive', () => {
  test('agree with a brute-force search over all quorums and faulty sets', () => {
    for (let n = 1; n <= 6; n++) {
      const replicas = replicasOf(n);
      for (let f = 0; f < n; f++) {
        const groups = subsetsOf(replicas, f);
        for (let quorum = 1; quorum <= n; quorum++) {
          const quorums = subsetsOf(replicas, quorum);
          const safe = groups.every((faulty) =>
            quorums.every((one) =>
              quorums.every((other) => one.some((id) => other.includes(id) && !faulty.includes(id))),
            ),
          );
          const live = groups.every((faulty) => quorums.some((one) => one.every((id) => !faulty.includes(id))));
          expect([n, f, quorum, isSafe({ n, f, quorum }), isLive({ n, f, quorum })]).toEqual([
            n,
            f,
            quorum,
            safe,
            live,
          ]);
        }
      }
    }
  });

  test('both hold for some size exactly when n > 3f', () => {
    for (let n = 1; n <= 40; n++) {
      for (let f = 0; f < n; f++) {
        const some = replicasOf(n).some((_, i) => isSafe({ n, f, quorum: i + 1 }) && isLive({ n, f, quorum: i + 1 }));
        expect(some).toBe(n >= 3 * f + 1);
      }
    }
  });
});

describe('a quorum range', () => {
  const six = rangeRow({ n: 6, f: 1, because: '' });

  test('passes if correct', async () => {
    expect(await failureText({ least: 4, most: 5 }, six)).toBeUndefined();
    expect(await failureText(null, rangeRow({ n: 3, f: 1, because: '' }))).toBeUndefined();
  });

  test.each([
    [{ least: 3, most: 5 }, 'it returned 3 to 5, and wrongly treats quorums of 3 as safe; expected 4 to 5'],
    [{ least: 4, most: 6 }, 'it returned 4 to 6, and wrongly treats quorums of 6 as live; expected 4 to 5'],
    [{ least: 5, most: 5 }, 'it returned 5, and wrongly treats quorums of 4 as unsafe; expected 4 to 5'],
    [{ least: 4, most: 4 }, 'it returned 4, and wrongly treats quorums of 5 as not live; expected 4 to 5'],
    [{ least: 4, most: 90 }, 'it returned 4 to 90, and wrongly treats quorums of 6 as live; expected 4 to 5'],
    [{ least: 5, most: 4 }, 'it returned {"least":5,"most":4}, where least is greater than most; expected 4 to 5'],
    [
      { least: 3.5, most: 5 },
      'it returned {"least":3.5,"most":5}, which is neither null nor a range of whole numbers; expected 4 to 5',
    ],
    [null, 'it returned null; expected 4 to 5'],
    [undefined, 'it returned undefined, which is neither null nor a range of whole numbers; expected 4 to 5'],
  ])('fails if wrong: %o', async (result, got) => {
    expect(await failureText(result, six)).toBe(got);
  });

  test('passes sizeRow if both bounds are between 1 and n', async () => {
    const row = sizeRow({ n: 6, f: 1, because: '' });
    expect(await failureText({ least: 1, most: 6 }, row)).toBeUndefined();
    for (const wrong of [null, { least: 0, most: 6 }, { least: 1, most: 7 }, { least: '1', most: 6 }])
      expect(await failureText(wrong, row)).toContain('expected a range of quorum sizes between 1 and 6');
  });
});

describe('a verdict', () => {
  const safety = verdictsRow({ n: 5, f: 1, quorums: [3], looksAt: 'safe', because: '' });
  const liveness = verdictsRow({ n: 4, f: 1, quorums: [4], looksAt: 'live', because: '' });
  const split = (one: readonly string[], other: readonly string[], faulty: readonly string[]) => ({
    safe: false,
    live: true,
    split: { quorums: [one, other], faulty },
    silent: null,
  });
  const silent = (ids: unknown) => ({ safe: true, live: false, split: null, silent: ids });

  test('passes with any valid witness', async () => {
    expect(await failureText(split(['S1', 'S2', 'S3'], ['S3', 'S4', 'S5'], ['S3']), safety)).toBeUndefined();
    expect(await failureText(split(['S5', 'S4', 'S2'], ['S1', 'S3', 'S5'], ['S5']), safety)).toBeUndefined();
    expect(await failureText(silent(['S2']), liveness)).toBeUndefined();
  });

  test.each([
    [split(['S1', 'S2', 'S3'], ['S2', 'S3', 'S4'], ['S3']), /the two quorums share the correct replica S2$/],
    [split(['S1', 'S2', 'S3'], ['S3', 'S4', 'S5'], []), /the two quorums share the correct replica S3$/],
    [split(['S1', 'S2', 'S3'], ['S2', 'S3', 'S4'], ['S2', 'S3']), /at most 1 may be faulty$/],
    [split(['S1', 'S2'], ['S4', 'S5'], []), /each quorum must have 3 replicas$/],
    [split(['S1', 'S2', 'S2'], ['S3', 'S4', 'S5'], []), /each a list of distinct ids from S1 to S5$/],
    [split(['S1', 'S2', 'S9'], ['S3', 'S4', 'S5'], []), /each a list of distinct ids from S1 to S5$/],
    [{ safe: false, split: null }, /its `split` is null: expected two `quorums`/],
    [{ safe: true, split: null }, /^it wrongly treats quorums of 3 as safe$/],
    ['safe', /for quorums of 3 it returned "safe"; expected an object with a boolean `safe`/],
  ])('on safety fails without a valid witness: %o', async (result, got) => {
    expect(await failureText(result, safety)).toMatch(got);
  });

  test.each([
    [silent(['S1', 'S2']), /at most 1 may be faulty$/],
    [silent([]), /the remaining replicas still form a quorum$/],
    [silent('S1'), /expected a list of distinct ids from S1 to S4/],
    [{ live: true, silent: null }, /^it wrongly treats quorums of 4 as live$/],
  ])('on liveness fails without a valid witness: %o', async (result, got) => {
    expect(await failureText(result, liveness)).toMatch(got);
  });

  test('must have a null witness when the size is safe', async () => {
    const fine = verdictsRow({ n: 4, f: 1, quorums: [3], looksAt: 'safe', because: '' });
    expect(await failureText({ safe: true, split: null }, fine)).toBeUndefined();
    expect(await failureText({ safe: true, split: { quorums: [['S1'], ['S2']], faulty: [] } }, fine)).toContain(
      'expected null, because these quorums are safe',
    );
  });
});
