import { expect, test } from 'vitest';
import { Broken, type Checker } from '../../harness/trace/checker.ts';
import { lockCheckers } from './checkers.ts';

function isViolated(name: keyof typeof lockCheckers, ...events: object[]) {
  const checker: Checker = lockCheckers[name];
  const step = (memory: unknown, event: object) =>
    memory instanceof Broken ? memory : checker.step(memory, { kind: 'leave', at: 0, node: 'S1', ...event } as never);
  return events.reduce(step, checker.start) instanceof Broken;
}

const acquire = (client: string) => ({ op: 'acquire', lock: 'a', client, seq: 1, ttlMs: 300 });
const applies = (index: number, command: object, token?: number) => ({
  departure: { kind: 'apply', index, entry: { command }, result: { ok: true, token } },
});
const accepts = (token: number, value: number, lock = 'a') => ({
  departure: {
    kind: 'reply',
    to: `C${token}`,
    request: { type: 'StorageWrite', lock, token, value },
    reply: { ok: true },
  },
});
const [grant, expiry] = [applies(1, acquire('C1'), 5), applies(2, { op: 'expire', lock: 'a', since: 1 })];

test('a lock is granted only when free, with a higher token on which the replicas agree', () => {
  expect(isViolated('LOCK-RESULTS', grant, expiry, grant, applies(3, acquire('C2'), 6))).toBe(false);
  expect(isViolated('LOCK-RESULTS', grant, applies(2, acquire('C2'), 6))).toBe(true);
  expect(isViolated('LOCK-RESULTS', grant, expiry, applies(3, acquire('C2'), 5))).toBe(true);
  expect(isViolated('LOCK-RESULTS', grant, applies(1, acquire('C1'), 6))).toBe(true);
});

test('a lease counts from the first copy of its request, and allows for drift', () => {
  const sent = { departure: { kind: 'send', message: { type: 'LockRequest', command: acquire('C1') } } };
  expect(isViolated('FULL-LEASE', sent, { ...sent, at: 100 }, grant, { ...expiry, at: 200 })).toBe(false);
  expect(isViolated('FULL-LEASE', sent, grant, { ...expiry, at: 199 })).toBe(true);
});

test('the accepted tokens of a lock never fall', () => {
  expect(isViolated('FENCING', accepts(2, 1), accepts(2, 1), accepts(1, 1, 'b'))).toBe(false);
  expect(isViolated('FENCING', accepts(2, 1), accepts(1, 2))).toBe(true);
});

test('two holders must not write the same count', () => {
  expect(isViolated('NO-LOST-UPDATE', accepts(1, 1), accepts(1, 1), accepts(2, 2))).toBe(false);
  expect(isViolated('NO-LOST-UPDATE', accepts(1, 1), accepts(2, 1))).toBe(true);
});
