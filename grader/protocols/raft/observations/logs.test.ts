import { describe, expect, test } from 'vitest';
import type { NodeEvent } from '../../../harness/node/node.ts';
import type { AppendEntries, InstallSnapshot } from '../messages.ts';
import { freshRaftState, type RaftState } from '../state.ts';
import { logOf } from '../data.ts';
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
const arrives = (message: AppendEntries): NodeEvent => ({ kind: 'message', from: 'S1', message });

test('records the step in which a server starts leading a term', () => {
  const vote: NodeEvent = { kind: 'timer', name: 'election' };
  const { elections } = observe(
    step('S1', vote, { role: 'candidate', currentTerm: 2 }, { role: 'leader' }),
    step('S1', vote, { role: 'leader', currentTerm: 2 }, { commitIndex: 1 }),
    step('S1', vote, { role: 'leader', currentTerm: 2 }, { currentTerm: 3 }),
  );
  expect(elections.map(({ after }) => after.currentTerm)).toEqual([2, 3]);
});

test('records whether an applied entry was committed, or already applied since the last restart', () => {
  const apply = (index: number): TraceEvent => ({
    kind: 'leave',
    at: 0,
    node: 'S1',
    departure: { kind: 'apply', index, entry: {}, result: null },
  });
  const { applies } = observe(
    begin({ S1: {} }),
    step('S1', client, {}, { commitIndex: 1 }),
    apply(1),
    apply(1),
    apply(2),
    { kind: 'restart', at: 0, node: 'S1', state: stateOf({}) },
    apply(1),
  );
  expect(applies.map(({ index, isCommitted, isAgain }) => [index, isCommitted, isAgain])).toEqual([
    [1, true, false],
    [1, true, true],
    [2, false, false],
    [1, false, false],
  ]);
});

test('ignores a malformed reply', () => {
  const message = appendEntries();
  const { appends } = observe(begin({ S2: {} }), step('S2', arrives(message), {}, {}), {
    kind: 'leave',
    at: 0,
    node: 'S2',
    departure: { kind: 'reply', to: 'S1', request: message, reply: null, id: 1 },
  });
  expect(appends[0]?.reply).toBeUndefined();
});

test('records matchIndex and nextIndex before and after a reply', () => {
  const event: NodeEvent = { kind: 'reply', from: 'S2', request: appendEntries(), reply: { term: 2, success: true } };
  const leaderState: Partial<RaftState> = { role: 'leader', currentTerm: 2, matchIndex: {}, nextIndex: { S2: 2 } };
  const { answers } = observe(step('S1', event, leaderState, { matchIndex: { S2: 5 } }), step('S3', event, {}, {}));
  expect(answers).toHaveLength(1);
  expect(answers[0]).toMatchObject({ test: 'a test', node: 'S1', from: 'S2', match: [0, 5], next: [2, 2] });
});

describe('the number of disks that hold a committed entry', () => {
  const log = logOf(1, 2);
  const commits = (disks: Readonly<Record<string, Partial<RaftState>>>) =>
    observe(begin(disks), step('S1', client, { role: 'leader', currentTerm: 2, log }, { commitIndex: 2 })).commits[0];

  test("includes the leader's disk", () => {
    expect(commits({ S1: { log }, S2: { log }, S3: {} })).toMatchObject({
      index: 2,
      term: 2,
      servers: 3,
      copies: 2,
      hasOwnCopy: true,
    });
  });

  test('excludes disks that lack the entry or have another term at its index', () => {
    expect(commits({ S1: { log: logOf(1) }, S2: { log: logOf(1, 1) }, S3: { log } })).toMatchObject({
      copies: 1,
      hasOwnCopy: false,
    });
  });

  test('includes completed writes', () => {
    const written: TraceEvent = { kind: 'written', at: 0, node: 'S2', disk: stateOf({ log }) };
    const { commits: found } = observe(
      begin({ S1: {}, S2: {} }),
      written,
      step('S1', client, { role: 'leader', log, currentTerm: 2 }, { commitIndex: 2 }),
    );
    expect(found[0]?.copies).toBe(1);
  });
});

describe('a follower handling AppendEntries', () => {
  const handled = (message: AppendEntries, before: Partial<RaftState>, after: Partial<RaftState>) =>
    observe(step('S2', arrives(message), before, after)).appends[0];
  const [term2Log, term3Log] = [logOf(1, 2), logOf(1, 3)];

  test('sets lostEntries when it deletes entries that do not conflict', () => {
    const shorter = appendEntries({ entries: term2Log.slice(1) });
    expect(handled(shorter, { log: logOf(1, 2, 2) }, { log: logOf(1, 2) })?.lostEntries).toBe(true);
    expect(handled(shorter, { log: logOf(1, 2, 2) }, {})?.lostEntries).toBe(false);
  });

  test('does not set lostEntries when it deletes conflicting entries', () => {
    expect(
      handled(appendEntries({ entries: term3Log.slice(1) }), { log: logOf(1, 2, 2) }, { log: term3Log })?.lostEntries,
    ).toBe(false);
    const refused = appendEntries({ prevLogIndex: 2, prevLogTerm: 3 });
    expect(handled(refused, { log: logOf(1, 2, 2) }, { log: logOf(1) })?.lostEntries).toBe(false);
    expect(handled(refused, { log: logOf(1, 2, 2) }, { log: [] })?.lostEntries).toBe(true);
  });

  test('sets keptConflict when an old entry remains at or after a conflict', () => {
    const message = appendEntries({ term: 3, entries: term3Log.slice(1) });
    expect(
      handled(message, { log: logOf(1, 2, 2) }, { log: [...term3Log, ...logOf(1, 2, 2).slice(2)] })?.keptConflict,
    ).toBe(true);
    expect(handled(message, { log: logOf(1, 2, 2) }, { log: term3Log })?.keptConflict).toBe(false);
    expect(
      handled(appendEntries({ entries: term2Log.slice(1) }), { log: logOf(1) }, { log: term2Log })?.keptConflict,
    ).toBe(false);
    // An unchanged log does not count: the follower may still change it after a write.
    expect(handled(message, { log: logOf(1, 2, 2) }, {})?.keptConflict).toBe(false);
  });

  test('sets wasUnwritten when it replies before the entries are on disk', () => {
    const message = appendEntries({ entries: term2Log.slice(1) });
    const reply: TraceEvent = {
      kind: 'leave',
      at: 0,
      node: 'S2',
      departure: { kind: 'reply', to: 'S1', request: message, reply: { term: 2, success: true }, id: 1 },
    };
    const handling = step('S2', arrives(message), { log: logOf(1), currentTerm: 2 }, { log: term2Log });
    const written: TraceEvent = {
      kind: 'written',
      at: 0,
      node: 'S2',
      disk: stateOf({ log: term2Log, currentTerm: 2 }),
    };
    const early = observe(begin({ S2: { log: logOf(1), currentTerm: 2 } }), handling, reply, written).appends[0];
    const late = observe(begin({ S2: { log: logOf(1), currentTerm: 2 } }), handling, written, reply).appends[0];
    expect([early?.wasUnwritten, late?.wasUnwritten, late?.reply?.success]).toEqual([true, false, true]);
  });
});

describe('a sent AppendEntries', () => {
  const log = logOf(1, 2, 2);
  const sent = (message: AppendEntries, state: Partial<RaftState> = {}, ...steps: TraceEvent[]) => {
    const sendEvent: TraceEvent = {
      kind: 'leave',
      at: 0,
      node: 'S1',
      departure: { kind: 'send', to: 'S2', message, id: 1 },
    };
    return observe(begin({ S1: { log, role: 'leader', currentTerm: 2, ...state } }), ...steps, sendEvent).sent[0];
  };

  test("is compared with the leader's log", () => {
    expect(sent(appendEntries({ entries: log.slice(1) }))?.fitsLog).toBe(true);
    expect(sent(appendEntries({ entries: log.slice(2) }))?.fitsLog).toBe(false);
    expect(sent(appendEntries({ prevLogTerm: 2 }))?.fitsLog).toBe(false);
  });

  test('is late if a non-leader sends it after a write completes', () => {
    const followerState: Partial<RaftState> = { log, currentTerm: 2, role: 'follower' };
    expect(sent(appendEntries(), {}, step('S1', durable, { ...followerState, role: 'leader' }, {}))?.isLate).toBe(
      false,
    );
    expect(sent(appendEntries(), {}, step('S1', durable, followerState, {}))?.isLate).toBe(true);
    expect(sent(appendEntries(), {}, step('S1', client, followerState, {}))?.isLate).toBe(false);
  });

  test('is ignored if it is from an earlier term', () => {
    expect(sent(appendEntries(), { currentTerm: 3 })).toBeUndefined();
  });
});

test('records a persistent field that changes when a write completes', () => {
  const { lateChanges } = observe(
    step('S1', durable, { currentTerm: 3 }, { currentTerm: 2 }),
    step('S1', durable, {}, { commitIndex: 1 }),
    step('S1', client, {}, { currentTerm: 2 }),
  );
  expect(lateChanges.map(({ after }) => after.currentTerm)).toEqual([2]);
});

test('ignores malformed messages', () => {
  const malformed = { type: 'AppendEntries', entries: 'none' } as unknown as AppendEntries;
  expect(observe(step('S2', arrives(malformed), {}, {})).appends).toEqual([]);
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

test('records whether installing a snapshot lowered an index or lost later entries', () => {
  const message: InstallSnapshot = {
    type: 'InstallSnapshot',
    term: 2,
    leaderId: 'S1',
    lastIncludedIndex: 2,
    lastIncludedTerm: 1,
    offset: 0,
    data: null,
    done: true,
  };
  const event: NodeEvent = { kind: 'message', from: 'S1', message };
  const initial: Partial<RaftState> = { currentTerm: 2, log: logOf(1, 1, 2), commitIndex: 1, lastApplied: 1 };
  const installed = { lastDiscardedIndex: 2, commitIndex: 2, lastApplied: 2 };
  const { installs } = observe(
    step('S2', event, initial, { ...installed, log: logOf(1, 1, 2).slice(2) }),
    step('S2', event, initial, { ...installed, log: [] }),
    step('S2', event, { ...initial, log: logOf(2, 2, 2) }, { ...installed, log: [] }),
    step('S2', event, { ...initial, commitIndex: 3, lastApplied: 3 }, { ...installed, log: logOf(1, 1, 2).slice(2) }),
  );
  expect(installs.map(({ wentBack, lostSuffix }) => [wentBack, lostSuffix])).toEqual([
    [false, false],
    [false, true],
    [false, false],
    [true, false],
  ]);
});
