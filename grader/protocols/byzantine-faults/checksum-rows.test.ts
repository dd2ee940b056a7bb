import { describe, expect, test } from 'vitest';
import * as timed from '../../../solutions/task-16-byzantine-faults/accepted/timed.ts';
import * as reference from '../../../solutions/task-16-byzantine-faults/byzantine-faults.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { faultsBinding } from '../../testing/harness/faults-binding.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import type { FaultsPart } from './parts.ts';
import type { Message } from '../../harness/node/node.ts';
import { enumerateBitFlips, sendsOver, wireRows } from './checksum-rows.ts';
import { faultsRules } from './rules.ts';

const messages: readonly Message[] = [{ type: 'ping', n: 5, list: [true, { a: 'b' }] } as Message, { type: 'pong' }];

function judge(withChecksum: FaultsPart['withChecksum'], sent = messages): Promise<HiddenTestResult> {
  const { results, table, runTest } = bindTo(
    () => ({ ...reference, withChecksum }),
    import.meta.filename,
    faultsBinding,
  );
  return runTest(async () =>
    table({
      rule: faultsRules.checksum,
      rows: wireRows(sent, await results<object>({ rule: faultsRules.checksum, state: {}, calls: [sendsOver(sent)] })),
    }),
  );
}

describe('enumerateBitFlips', () => {
  test('returns distinct values with one change each', () => {
    const flips = enumerateBitFlips({ type: 'a', n: 1, is: true, list: [0] }).map((value) => canonicalText(value));
    expect(new Set(flips).size).toBe(flips.length);
    expect(flips).toContain(canonicalText({ type: 'a', n: 1, is: false, list: [0] }));
    expect(flips).toContain(canonicalText({ type: 'a', n: 1, is: true, list: [4] }));
    expect(flips).toContain(canonicalText({ typd: 'a', n: 1, is: true, list: [0] }));
    expect(flips).not.toContain(canonicalText({ type: 'a', n: 1, is: true, list: [0] }));
  });

  test('returns nothing for null and empty values', () => {
    expect(enumerateBitFlips([null, {}, [], ''])).toEqual([]);
  });
});

describe('a transport', () => {
  test('with a checksum passes', async () => {
    expect((await judge(reference.withChecksum)).verdict).toBe('pass');
  });

  test.each<readonly [string, FaultsPart['withChecksum'], RegExp]>([
    ['without one delivers flips', (transport) => transport, /corrupted contents for \d+ of \d+ bit flips, such as/],
    [
      'that checks the type only delivers flips',
      (transport, digest) => ({
        send: (to, message) => transport.send(to, { ...message, sum: digest(message.type) } as Message),
        onReceive: (listener) =>
          transport.onReceive((from, { sum, ...message }: Message & { readonly sum?: string }) =>
            sum === digest(message.type) ? listener(from, message) : undefined,
          ),
      }),
      /corrupted contents for \d+ of \d+ bit flips/,
    ],
    [
      'that never receives loses intact messages',
      (transport) => ({ send: (to, message) => transport.send(to, message), onReceive: () => undefined }),
      /it delivered \[\]; expected \[.+\]/,
    ],
    [
      'that never sends loses intact messages',
      (transport) => ({ send: () => undefined, onReceive: (listener) => transport.onReceive(listener) }),
      /it delivered \[\]; expected \[.+\]/,
    ],
    [
      'that duplicates messages fails',
      (transport) => ({
        send: (to, message) => [1, 2].forEach(() => transport.send(to, message)),
        onReceive: (listener) => transport.onReceive(listener),
      }),
      /it delivered \[.+\]; expected \[.+\]/,
    ],
  ])('%s', async (_name, withChecksum, got) => {
    expect((await judge(withChecksum)).failure?.rows?.map((row) => row.got).join()).toMatch(got);
  });
});

test('the design with an inline checksum delivers a message that has its own checksum field', async () => {
  const message = { type: 'file', checksum: 'a', checksum_: 'b' };
  expect(await judge(timed.withChecksum, [message])).toMatchObject({ verdict: 'pass' });
});
