import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { KvOperation } from '../../../harness/node/kv.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { describeRequest } from '../interactive/store-messages.ts';
import type { Body } from '../wire.ts';
import { History } from './history.ts';
import { outcomeOf } from './outcome.ts';
import { RetryingClient } from './retrying-client.ts';

const cas: KvOperation = { type: 'cas', key: '"x"', from: 1, to: 2 };
const refusal = { type: 'error', code: 11 };
const success = { type: 'cas_ok' };

/** Performs `cas` against servers that give these replies in turn. Null is a timeout. */
async function perform(replies: readonly (Body | null)[], hasSessions = true) {
  const msgIds: number[] = [];
  const history = new History(join(scratchFolder(), 'history.jsonl'));
  const client = new RetryingClient({
    name: 'c1',
    history,
    hasSessions,
    cluster: {
      failures: [],
      hasEnded: () => msgIds.length === replies.length,
      attempt: ({ node, msgId }) => {
        const reply = replies[msgIds.push(msgId) - 1] ?? null;
        const delivery = reply ? 'answered' : 'unanswered';
        return Promise.resolve({ node, delivery, outcome: outcomeOf(cas, reply), errorCode: reply?.['code'] });
      },
    },
  });
  const result = await client.perform(cas, ['n1', 'n2', 'n3'], Infinity);
  history.close();
  return { text: describeRequest(cas, result), msgIds, counts: history.counts };
}

test('repeats a write in doubt under the same number, as one operation', async () => {
  expect(await perform([null, refusal, success])).toEqual({
    text: "Stored x = 2 (n1 didn't reply; n2 refused; n3 answered)",
    msgIds: [1, 1, 1],
    counts: { ok: 1, fail: 0, info: 0 },
  });
});

test('refusals after a timeout leave the outcome unknown', async () => {
  const { text, counts } = await perform([null, refusal, refusal, refusal]);
  expect(text).toMatch(/^Outcome unknown \(n1 didn't reply; n2 and n3 refused\)/);
  expect(counts).toEqual({ ok: 0, fail: 0, info: 1 });
});

test('refusals alone are definite', async () => {
  expect(await perform([refusal, refusal])).toMatchObject({
    text: 'Not stored (n1 and n2 refused).',
    counts: { fail: 1 },
  });
});

test('does not repeat a write in doubt if the store might execute it twice', async () => {
  expect(await perform([refusal, null, success], false)).toMatchObject({ msgIds: [1, 2], counts: { info: 1 } });
});
