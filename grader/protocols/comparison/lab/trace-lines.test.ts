import { expect, test } from 'vitest';
import type { RunTrace } from '../lab.ts';
import { parseLabTrace } from './parse-trace.ts';
import { traceLinesFor } from './trace-lines.ts';

const heartbeat = {
  kind: 'sent',
  at: 5,
  from: 'S1',
  to: 'S2',
  message: { type: 'AppendEntries', entries: [] },
  bytes: 10,
};
const events = [heartbeat, heartbeat, { kind: 'crashed', at: 5, node: 'S1' }, heartbeat];
const parsed = parseLabTrace({ spec: { stack: 'raft' }, events } as unknown as RunTrace);

test('sums similar messages, but not across the boundary of a phase', () => {
  expect(traceLinesFor('steady.bytesPerCommand', parsed)).toEqual([
    '    5 ms  2 heartbeat messages, 20 bytes in total',
    '    5 ms  S1 crashes',
    '    5 ms  1 heartbeat message, 10 bytes in total',
  ]);
});

test('omits messages for a metric that reads none', () => {
  expect(traceLinesFor('change.msToNewCommit', parsed)).toEqual(['    5 ms  S1 crashes']);
});
