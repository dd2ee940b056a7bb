import { describe, expect, test } from 'vitest';
import * as reference from '../../../solutions/task-16-byzantine-faults/byzantine-faults.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { faultsBinding } from '../../testing/harness/faults-binding.ts';
import type { Message } from '../../harness/node/node.ts';
import { faultsRules } from './rules.ts';
import { pbftMessages, requestOf, signedBy } from '../pbft/script.ts';
import { hearsRow, repliesRow, sendsRow, type ExpectedOutput } from './wrapper-rows.ts';
import type { Row } from '../../harness/suite/row.ts';

type Wrapper = Partial<Record<keyof typeof reference.byzantine, () => unknown>>;

function gradeRow(wrapper: Wrapper, row: Row): Promise<HiddenTestResult> {
  const { table, runTest } = bindTo(
    () => ({ ...reference, byzantine: { ...reference.byzantine, ...wrapper } }),
    import.meta.filename,
    faultsBinding,
  );
  return runTest(() => table({ rule: faultsRules.shells, rows: [row] }));
}

const prepare = pbftMessages(requestOf('C1', 1)).prepare('S4');
const other = { ...prepare, digest: 'another' };
const base = { name: 'a row', because: 'because', protocol: 'pbft', behaviour: { do: 'silent' } } as const;

const sends = (leaves: ExpectedOutput, output: unknown): Promise<HiddenTestResult> =>
  gradeRow({ sends: () => output }, sendsRow({ ...base, to: 'S1', message: prepare, leaves }));

describe('sendsRow', () => {
  test.each<readonly [ExpectedOutput, unknown]>([
    ['nothing', []],
    ['itself', [prepare]],
    ['twice', [prepare, prepare, prepare]],
    ['a lie', [signedBy('S4', other)]],
    ['a flip', [other]],
  ])('accepts output that matches “%s”', async (leaves, output) => {
    expect((await sends(leaves, output)).verdict).toBe('pass');
  });

  test.each<readonly [ExpectedOutput, unknown, RegExp]>([
    ['nothing', [prepare], /expected no messages$/],
    ['nothing', undefined, /expected an array of outgoing messages$/],
    ['itself', [prepare, prepare], /the original message, once$/],
    ['twice', [prepare], /at least twice$/],
    ['a lie', [prepare], /expected one message that differs from the original$/],
    ['a lie', [other], /^its signature doesn't match the message/],
    ['a lie', [signedBy('S1', other)], /^it forges a signature of S1/],
    ['a lie', [{ type: 'noise' }], /which is malformed/],
    ['a flip', [{ ...other, seq: 2 }], /2 values changed; expected one flipped bit in one value$/],
  ])('rejects output that does not match “%s”: %j', async (leaves, output, got) => {
    expect((await sends(leaves, output)).failure?.rows?.[0]?.got).toMatch(got);
  });
});

test('repliesRow applies the same checks to replies', async () => {
  const row = repliesRow({ ...base, to: 'S1', reply: { ok: true }, leaves: 'a lie' });
  expect((await gradeRow({ replies: () => [{ ok: false }] }, row)).verdict).toBe('pass');
  expect((await gradeRow({ replies: () => [{ well: 'no' }] }, row)).failure?.rows?.[0]?.got).toMatch(/is malformed/);
});

describe('hearsRow', () => {
  const received = signedBy('S1', { type: 'prepare', replica: 'S1' }) as Message;
  const row = hearsRow({
    ...base,
    from: 'S1',
    message: received,
    says: [{ to: 'S2', with: { type: 'prepare' } }],
    grants: { ok: true },
  });
  const quiet = hearsRow({ ...base, from: 'S1', message: received });
  const says = [{ to: 'S2', message: received }];

  test('accepts the expected output, with or without extra fields', async () => {
    expect((await gradeRow({ hears: () => ({ says, grants: { ok: true, more: 1 } }) }, row)).verdict).toBe('pass');
    expect((await gradeRow({ hears: () => ({ says: [] }) }, quiet)).verdict).toBe('pass');
  });

  test.each<readonly [Row, unknown, RegExp]>([
    [row, { says: [], grants: { ok: true } }, /^`says` is .*; expected a message to S2 with/],
    [row, { says }, /^`grants` is undefined; expected/],
    [
      row,
      { says: [...says, { to: 'S3', message: { ...received, replica: 'S2' } }], grants: { ok: true } },
      /^it forges a signature of S1/,
    ],
    [
      row,
      { says: [...says, { to: 'S1', message: received }], grants: { ok: true } },
      /^`says` is .*; expected no message to S1$/,
    ],
    [quiet, { says }, /^`says` is .*; expected no messages$/],
    [quiet, { says: [], grants: {} }, /^`grants` is \{\}; expected undefined$/],
    [quiet, [], /expected an object with a `says` array$/],
  ])('rejects missing, unexpected, forged or malformed output', async (testRow, result, got) => {
    expect((await gradeRow({ hears: () => result }, testRow)).failure?.rows?.[0]?.got).toMatch(got);
  });
});
