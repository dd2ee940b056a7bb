import { expect, test } from 'vitest';
import type { NodeEvent } from '../../../harness/node/node.ts';
import type { AppendEntries } from '../messages.ts';
import { freshRaftState, type RaftState } from '../state.ts';
import { logOf } from '../script.ts';
import type { StateCopy, TraceEvent } from '../../../harness/trace/events.ts';
import { changedFields } from '../../../harness/trace/trace.ts';
import { observeLogs, type LogObservations } from './logs.ts';

const stateOf = (fields: Partial<RaftState>): StateCopy => ({ ...freshRaftState(), ...fields });

function step(node: string, event: NodeEvent, before: Partial<RaftState>, after: Partial<RaftState>): TraceEvent {
  const from = stateOf(before);
  const to = { ...from, ...after };
  return { kind: 'step', at: 0, node, event, before: from, after: to, changed: changedFields(from, to), output: [] };
}

function begin(disks: Readonly<Record<string, Partial<RaftState>>>): TraceEvent {
  const states = Object.fromEntries(Object.entries(disks).map(([node, fields]) => [node, stateOf(fields)]));
  return { kind: 'begin', at: 0, states, disks: states };
}

const observe = (...events: TraceEvent[]): LogObservations => observeLogs([['a test', events]]);

function appendEntries(fields: Partial<AppendEntries> = {}): AppendEntries {
  return {
    type: 'AppendEntries',
    term: 2,
    leaderId: 'S1',
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 0,
    ...fields,
  };
}

const client: NodeEvent = { kind: 'client', message: { command: { op: 'noop' } } };
const durable: NodeEvent = { kind: 'durable' };

test('records the step in which a server starts leading a term', () => {
  const vote: NodeEvent = { kind: 'timer', name: 'election' };
  const { elections } = observe(
    step('S1', vote, { role: 'candidate', currentTerm: 2 }, { role: 'leader' }),
    step('S1', vote, { role: 'leader', currentTerm: 2 }, { commitIndex: 1 }),
    step('S1', vote, { role: 'leader', currentTerm: 2 }, { currentTerm: 3 }),
  );
  expect(elections.map(({ after }) => after.currentTerm)).toEqual([2, 3]);
});

test('records matchIndex and nextIndex before and after a reply', () => {
  const event: NodeEvent = { kind: 'reply', from: 'S2', request: appendEntries(), reply: { term: 2, success: true } };
  const leaderState: Partial<RaftState> = { role: 'leader', currentTerm: 2, matchIndex: {}, nextIndex: { S2: 2 } };
  const { answers } = observe(step('S1', event, leaderState, { matchIndex: { S2: 5 } }), step('S3', event, {}, {}));
  expect(answers).toHaveLength(1);
  expect(answers[0]).toMatchObject({ test: 'a test', node: 'S1', from: 'S2', match: [0, 5], next: [2, 2] });
});

test.each<[string, NodeEvent, Partial<RaftState>, number]>([
  ['a follower after a write', durable, {}, 1],
  ['a leader after a write', durable, { role: 'leader' }, 0],
  ['a follower after another event', client, {}, 0],
  ['a follower of a later term', durable, { currentTerm: 3 }, 0],
])('records as late an AppendEntries from %s', (_, event, fields, count) => {
  const departure = { kind: 'send', to: 'S2', message: appendEntries(), id: 1 } as const;
  const before = step('S1', event, { currentTerm: 2, ...fields }, {});
  expect(observe(begin({ S1: {} }), before, { kind: 'leave', at: 0, node: 'S1', departure }).lateSends).toHaveLength(
    count,
  );
});

test('records a persistent field that changes when a write completes', () => {
  const { lateChanges } = observe(
    step('S1', durable, { currentTerm: 3 }, { currentTerm: 2 }),
    step('S1', durable, {}, { commitIndex: 1 }),
    step('S1', client, {}, { currentTerm: 2 }),
  );
  expect(lateChanges.map(({ after }) => after.currentTerm)).toEqual([2]);
});

test('does not count compaction as a late change', () => {
  const before: Partial<RaftState> = {
    log: logOf(1, 1, 2),
    snapshot: { lastIncludedIndex: 2, lastIncludedTerm: 1, data: null },
  };
  const compacted = { log: logOf(1, 1, 2).slice(2), lastDiscardedIndex: 2 };
  expect(observe(step('S1', durable, before, compacted)).lateChanges).toHaveLength(0);
  expect(observe(step('S1', durable, before, { ...compacted, log: [] })).lateChanges).toHaveLength(1);
});
