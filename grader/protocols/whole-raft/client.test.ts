import { expect, test } from 'vitest';
import { RpcTimeout, type Context } from '../../harness/node/node.ts';
import { freshClient, perform, type KvClient } from './client.ts';

const TIMEOUT = Symbol('timeout');
const ok = { type: 'write_ok' };
const error = (code: number, leaderId?: string) => ({ type: 'error', code, leaderId });

/** Performs a write whose attempts get these replies. The client's random choice is always S1. */
async function write(replies: readonly unknown[], settings: Partial<KvClient> = {}) {
  const attempts: { to: string; request: unknown; timeoutMs: number }[] = [];
  const ctx = {
    id: 'C1',
    peers: ['S1', 'S2', 'S3'],
    random: () => 0,
    after: () => Promise.resolve(),
    rpc: (to: string, request: unknown, timeoutMs: number) => {
      const reply = replies[attempts.push({ to, request, timeoutMs }) - 1];
      return reply === TIMEOUT ? Promise.reject(new RpcTimeout(to, 'write', timeoutMs)) : Promise.resolve(reply);
    },
  } as unknown as Context;
  const client = { ...freshClient(), attemptsMax: replies.length, ...settings };
  return { outcome: await perform(client, { type: 'write', key: 'x', value: 1 }, ctx), attempts };
}

test.each([
  ['a result', [ok], { type: 'ok', result: ok }],
  ['a failed precondition', [error(22)], { type: 'ok', result: error(22) }],
  ['a malformed reply', ['yes'], { type: 'ok', result: 'yes' }],
  ['a result after a timeout', [TIMEOUT, ok], { type: 'ok', result: ok }],
  ['only refusals', [error(11), error(11)], { type: 'fail', code: 11 }],
  ['a refusal after a timeout', [TIMEOUT, error(11)], { type: 'info' }],
  ['a refusal after an unknown outcome', [error(13), error(11)], { type: 'info' }],
])('reports the outcome of %s', async (_, replies, outcome) => {
  expect((await write(replies)).outcome).toEqual(outcome);
});

test('resends the same request, and follows a hint only if it names a server', async () => {
  const { attempts } = await write([error(11, 'S3'), error(11, 'S9'), ok]);
  const request = { type: 'write', key: 'x', value: 1, clientId: 'C1', seq: 1 };
  expect(attempts).toMatchObject(['S1', 'S3', 'S1'].map((to) => ({ to, request })));
});

test('without retries, resends a request only while it cannot have taken effect', async () => {
  const { outcome, attempts } = await write([error(11), TIMEOUT, ok], { retries: false });
  expect([outcome, attempts.length]).toEqual([{ type: 'info' }, 2]);
});

test('doubles a short timeout up to the default', async () => {
  const { attempts } = await write([TIMEOUT, TIMEOUT, TIMEOUT, ok], { timeoutMs: 150 });
  expect(attempts.map(({ timeoutMs }) => timeoutMs)).toEqual([150, 300, 500, 500]);
});
