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
const on = (kind: string, entry?: number) => ({ kind, at: 5, node: 'S1', entry, commands: 1, ok: true });
const events = [heartbeat, on('asked', 1), heartbeat, heartbeat, on('deafened'), heartbeat, on('crashed'), heartbeat];
const parsed = parseLabTrace({ spec: { stack: 'raft' }, events } as unknown as RunTrace);

test('sums similar messages, and shows only the phase of the metric', () => {
  expect(traceLinesFor('steady.bytesPerCommand', parsed)).toEqual([
    "(earlier events don't count)",
    { at: 5, text: 'client submits entry 1 to S1' },
    { at: 5, text: '2 heartbeat messages, 20 bytes in total' },
    { at: 5, text: 'S1 stops receiving messages' },
    "(later events don't count)",
  ]);
});

test('omits messages for a metric that reads none', () => {
  expect(traceLinesFor('change.msToNewCommit', parsed)).toEqual([
    "(earlier events don't count)",
    { at: 5, text: 'S1 crashes' },
  ]);
});

test('shows the requests before the crash for the uncommitted entries', () => {
  expect(traceLinesFor('change.uncommitted', parsed)[0]).toEqual({ at: 5, text: 'client submits entry 1 to S1' });
});

test("shows only the positions and terms of Raft's entries for re-stamping", () => {
  const message = { type: 'AppendEntries', prevLogIndex: 2, entries: [{ term: 1 }, { term: 2 }] };
  const trace = { spec: { stack: 'raft' }, events: [on('asked', 1), { ...heartbeat, message }] } as unknown as RunTrace;
  expect(traceLinesFor('change.entriesRestamped', parseLabTrace(trace))).toEqual([
    { at: 5, text: 'S1 sends index 3 (term 1), 4 (term 2)' },
  ]);
});
