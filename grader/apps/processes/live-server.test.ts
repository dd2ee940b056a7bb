import { expect, test } from 'vitest';
import { PendingRequests } from './live-server.ts';

const requestTo = (to: string) => ({ to, message: { type: 'Ask' }, characters: 10 });
const ids = Array.from({ length: 500 }, (_, i) => i + 1);

test('limits the requests to a silent peer, and keeps those to other peers', () => {
  const pending = new PendingRequests(100);
  pending.add(0, requestTo('n2'));
  for (const id of ids) pending.add(id, requestTo('n3'));
  const kept = [0, ...ids].filter((id) => pending.get(id));
  expect(kept.length).toBeLessThanOrEqual(10);
  expect(kept).toEqual(expect.arrayContaining([0, 500]));
});

test.each([
  [5, 495],
  [15, 20],
])('a peer that is %i requests behind gets at least %i replies through', (lag, countMin) => {
  const pending = new PendingRequests(100);
  let count = 0;
  for (const id of ids) {
    pending.add(id, requestTo('n2'));
    if (pending.get(id - lag)) count++;
    pending.delete(id - lag);
  }
  expect(count).toBeGreaterThanOrEqual(countMin);
});
