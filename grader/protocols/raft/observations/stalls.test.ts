import { expect, test } from 'vitest';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import type { Index } from '../state.ts';
import { observeStalls } from './stalls.ts';

function heartbeatReply(prevLogIndex: Index, reply: AppendEntriesReply = { term: 2, success: false }): TraceEvent {
  const request: AppendEntries = {
    type: 'AppendEntries',
    term: 2,
    leaderId: 'S1',
    prevLogIndex,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 0,
  };
  const event = { kind: 'reply', from: 'S2', request, reply } as const;
  return { kind: 'step', at: 0, node: 'S1', event, before: {}, after: {}, changed: [], output: [] };
}

const twelve = (eventAt: (i: number) => TraceEvent): TraceEvent[] => Array.from({ length: 12 }, (_, i) => eventAt(i));

test.each<[string, TraceEvent[], string[]]>([
  ['the same rejection', twelve(() => heartbeatReply(20)), ['S2']],
  ['a leader that backs up', twelve((i) => heartbeatReply(20 - i)), []],
  ['rejections for a later term', twelve(() => heartbeatReply(20, { term: 3, success: false })), []],
  ['a final success', twelve((i) => heartbeatReply(20, { term: 2, success: i === 11 })), []],
])('finds the followers that keep rejecting a heartbeat: %s', (_name, events, nodes) => {
  expect(observeStalls([['test', events]]).rejectedHeartbeats.map(({ node }) => node)).toEqual(nodes);
});
