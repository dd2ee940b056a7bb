import { describe, expect, test } from 'vitest';
import { logOf } from './script.ts';
import { lastDurableIndex } from './replication.ts';
import { uncompactedLog } from './log.ts';
import type { RaftContext } from './parts.ts';
import { entryOf, firstDifference, lastIndexOf, termOf } from './trace-types.ts';
import { freshRaftState, type RaftState } from './state.ts';

const stateOf = (fields: Partial<RaftState>): RaftState => ({ ...freshRaftState(), ...fields });
const snapshot = { lastIncludedIndex: 3, lastIncludedTerm: 2, data: null };

describe('an uncompacted log, indexed from 1 (Raft §5.3)', () => {
  const state = (): RaftState => stateOf({ log: logOf(1, 1, 2) });

  test('has last index 0 when empty, and term 0 at index 0', () => {
    expect(uncompactedLog.lastIndex(stateOf({}))).toBe(0);
    expect(uncompactedLog.termAt(stateOf({}), 0)).toBe(0);
    expect(uncompactedLog.termAt(stateOf({}), 1)).toBeUndefined();
  });

  test('returns the term at each index, and undefined past the end', () => {
    expect([0, 1, 2, 3, 4].map((index) => uncompactedLog.termAt(state(), index))).toEqual([0, 1, 1, 2, undefined]);
    expect(uncompactedLog.lastIndex(state())).toBe(3);
  });

  test('returns a copy of the entries from an index onwards', () => {
    const server = state();
    expect(uncompactedLog.entriesFrom(server, 2)).toEqual(logOf(1, 1, 2).slice(1));
    expect(uncompactedLog.entriesFrom(server, 4)).toEqual([]);
    uncompactedLog.entriesFrom(server, 1).pop();
    expect(uncompactedLog.lastIndex(server)).toBe(3);
  });

  test('appends and truncates', () => {
    const server = state();
    uncompactedLog.append(server, ...logOf(2, 2));
    expect(uncompactedLog.lastIndex(server)).toBe(5);
    uncompactedLog.truncateFrom(server, 3);
    expect(server.log).toEqual(logOf(1, 1));
    uncompactedLog.truncateFrom(server, 1);
    expect(server.log).toEqual([]);
    uncompactedLog.truncateFrom(server, 5);
    expect(server.log).toEqual([]);
  });
});

describe('reading a compacted log (Raft §7)', () => {
  const state = stateOf({ snapshot, lastDiscardedIndex: 3, log: logOf(2, 4) });

  test('continues indices after the snapshot', () => {
    expect([state.lastDiscardedIndex, lastIndexOf(state)]).toEqual([3, 5]);
    expect([2, 3, 4, 5, 6].map((index) => termOf(state, index))).toEqual([undefined, 2, 2, 4, undefined]);
    expect([3, 4, 5].map((index) => entryOf(state, index)?.term)).toEqual([undefined, 2, 4]);
    expect(termOf(state, 0)).toBe(0);
  });
});

describe('firstDifference', () => {
  const log = logOf(1, 1, 2, 2, 3);
  const other = logOf(3);

  test('returns the first differing index, or the index after the shorter log', () => {
    expect(firstDifference(stateOf({ log }), stateOf({ log: [...log.slice(0, 2), ...other] }))).toBe(3);
    expect(firstDifference(stateOf({ log }), stateOf({ log: [...log, ...other] }))).toBe(6);
    expect(firstDifference(stateOf({ log }), stateOf({ log: log.slice(0, 2) }))).toBe(3);
    expect(firstDifference(stateOf({ log }), stateOf({ log }))).toBe(6);
  });

  test('ignores compaction, even though it creates new entry objects', () => {
    const compacted = stateOf({ snapshot, lastDiscardedIndex: 3, log: logOf(1, 1, 2, 2, 3).slice(3) });
    expect(firstDifference(stateOf({ log }), compacted)).toBe(6);
    expect(firstDifference(stateOf({ log }), stateOf({ snapshot, lastDiscardedIndex: 3, log: logOf(2, 4) }))).toBe(5);
  });
});

describe('lastDurableIndex returns the last index at which disk and memory agree (thesis §10.2.1)', () => {
  const durable = (memory: Partial<RaftState>, disk: Partial<RaftState>): number =>
    lastDurableIndex(stateOf(memory), {
      disk: { log: [], snapshot: null, ...disk },
      log: uncompactedLog,
    } as unknown as RaftContext);

  test.each<[string, readonly number[], readonly number[], number]>([
    ['nothing yet', [1, 1], [], 0],
    ['a part', [1, 1, 2], [1, 1], 2],
    ['all', [1, 1, 2], [1, 1, 2], 3],
    ['a log whose end has since been deleted', [1, 1], [1, 1, 2], 2],
    ['another end: it was replaced since', [1, 3, 3], [1, 2, 2], 1],
    ['nothing of it', [3], [2], 0],
  ])('%s', (_name, memory, disk, index) => {
    expect(durable({ log: logOf(...memory) }, { log: logOf(...disk) })).toBe(index);
  });
});
