import { describe, expect, test } from 'vitest';
import * as reference from '../../../solutions/task-16-byzantine-faults/byzantine-faults.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { faultsBinding } from '../../testing/harness/faults-binding.ts';
import type { Classified, Observation } from './parts.ts';
import { classOf, classRow, everyHistory } from './class-rows.ts';
import { faultsRules } from './rules.ts';

const m = { to: 'S2', message: 'm' } as const;
const sent: Observation = { kind: 'sent', ...m };
const missed: Observation = { kind: 'missed', ...m };
const late: Observation = { kind: 'late', ...m };
const lost: Observation = { kind: 'lost', ...m };
const restarted: Observation = { kind: 'restarted' };
const signed = (value: string, place = 'p'): Observation => ({ kind: 'signed', place, value });

function gradeResult(history: readonly Observation[], result: unknown): Promise<HiddenTestResult> {
  const row = classRow({ name: 'a history', because: 'because', is: classOf(history), seen: history });
  const { table, runTest } = bindTo(
    () => ({ ...reference, classifyFault: () => result as Classified }),
    import.meta.filename,
    faultsBinding,
  );
  return runTest(() => table({ rule: faultsRules.weakest, rows: [row] }));
}

const classified = (name: string, ...witness: readonly number[]): unknown => ({ class: name, witness });

describe('the class of a history', () => {
  test.each<readonly [string, readonly Observation[]]>([
    ['none', []],
    ['none', [sent, lost, late, signed('a'), signed('a'), signed('b', 'q')]],
    ['crash', [sent, missed, missed]],
    ['crash', [missed, restarted, sent]],
    ['crash', [sent, restarted]],
    ['omission', [missed, sent]],
    ['omission', [missed, lost, late]],
    ['omission', [missed, restarted, missed, signed('a'), restarted]],
    ['byzantine', [signed('a'), restarted, missed, signed('b')]],
  ])('is %s', (expected, history) => {
    expect(classOf(history)).toBe(expected);
  });
});

describe('a classification', () => {
  test.each<readonly [readonly Observation[], unknown]>([
    [[sent, missed, missed], classified('crash', 1)],
    [[sent, missed, missed], classified('crash', 0, 1, 2)],
    [[sent, missed, sent, sent], classified('omission', 3, 1)],
    [[signed('a'), restarted, signed('b')], classified('byzantine', 0, 2)],
    [[signed('a'), restarted, signed('b')], classified('byzantine', 0, 1, 2)],
    [[late, lost], classified('none')],
    [[late, lost], classified('timing', 0)],
    [[missed, late], classified('omission', 0, 1)],
    [[missed, late], classified('timing', 1)],
  ])('is accepted if its witness proves it: %j %j', async (history, result) => {
    expect((await gradeResult(history, result)).verdict).toBe('pass');
  });

  test.each<readonly [readonly Observation[], unknown, RegExp]>([
    [
      [sent, missed],
      classified('byzantine', 1),
      /it returned byzantine, but crash is enough to explain the observations \(sent, missed\)$/,
    ],
    [
      [signed('a'), restarted, signed('b')],
      classified('crash', 1),
      /it returned crash, which is too weak to explain the observations .*; expected byzantine$/,
    ],
    [
      [missed, sent],
      classified('omission', 0),
      /its witness \[0\] doesn't prove that class: the observations in the witness show only the class crash$/,
    ],
    [[missed, restarted, sent], classified('omission', 0, 2), /it returned omission, but crash is enough/],
    [[missed, lost], classified('crash', 0, 1), /includes an irrelevant “lost” observation$/],
    [
      [signed('a'), signed('c', 'q'), signed('b')],
      classified('byzantine', 0, 1, 2),
      /includes an irrelevant “signed” observation$/,
    ],
    [[sent], classified('none', 0), /includes an irrelevant “sent” observation$/],
    [[missed], classified('crash', 7), /refers to an observation that does not exist$/],
    [[sent], classified('timing'), /it returned timing, but none is enough/],
    [[signed('a'), late, signed('b')], classified('timing', 1), /too weak to explain/],
    [[missed], 'crash', /expected an object with a class and a witness$/],
    [[missed], { class: 'asleep', witness: [0] }, /expected an object with a class and a witness$/],
  ])('is rejected if its class or witness is wrong: %j %j', async (history, result, got) => {
    expect((await gradeResult(history, result)).failure?.rows?.[0]?.got).toMatch(got);
  });

  test("throws if the row's author expects the wrong class", () => {
    expect(() => classRow({ name: 'a history', because: '', is: 'none', seen: [missed] })).toThrow(
      /declared as none, but their class is crash/,
    );
  });
});

test('everyHistory enumerates all histories up to the given length', () => {
  expect(everyHistory([sent, missed, restarted], 2, '').map(({ name }) => name)).toEqual([
    'nothing',
    ...['sent', 'missed', 'restarted'],
    ...['sent', 'missed', 'restarted'].flatMap((first) =>
      ['sent', 'missed', 'restarted'].map((second) => `${first}, ${second}`),
    ),
  ]);
});
