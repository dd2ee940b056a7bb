import { expect, test } from 'vitest';
import { logOf } from './script.ts';
import { freshRaftState, type LogEntry, type RaftState } from './state.ts';
import type { RaftStateCopy } from './trace-types.ts';
import { hasCommitted, leaderOf, raftView, raftConvergence } from './view.ts';

const state = (fields: Partial<RaftState> = {}): RaftStateCopy => ({ ...freshRaftState(), ...fields });
const leading = (currentTerm: number): RaftStateCopy => state({ role: 'leader', currentTerm });

test('picks the leader with the highest term', () => {
  expect(
    leaderOf(
      new Map([
        ['S1', leading(2)],
        ['S2', leading(3)],
        ['S3', state({ currentTerm: 9 })],
      ]),
    ),
  ).toBe('S2');
  expect(leaderOf(new Map([['S1', state()]]))).toBeUndefined();
});

test('counts a request only once the server has committed it', () => {
  const [{ command }] = logOf(1) as [LogEntry];
  expect(hasCommitted(state({ log: logOf(1), commitIndex: 1 }), { command })).toBe(true);
  expect(hasCommitted(state({ log: logOf(1), commitIndex: 0 }), { command })).toBe(false);
  expect(hasCommitted(state({ log: logOf(1), commitIndex: 1 }), { command: { op: 'noop' } })).toBe(false);
});

test('reports which servers have appended, persisted, committed and applied a request', () => {
  const log = logOf(1, 1);
  const request = { command: (log[1] as LogEntry).command };
  const s1 = { id: 'S1', state: { ...leading(1), log, commitIndex: 2, lastApplied: 1 }, disk: state({ log }) };
  const s2 = { id: 'S2', state: state({ log }), disk: state({ log: logOf(1) }) };
  expect(raftView.whereIs?.(request, [s1, s2], [])).toBe(
    'the command is entry 2 of term 1; in the log of S1, S2; on the disk of S1; committed on S1; applied by no server',
  );
  expect(raftView.whereIs?.(request, [{ id: 'S3', state: state(), disk: state() }], [])).toBe(
    'the command is not in any log',
  );
  expect(raftView.whereIs?.({}, [s1], [])).toBeUndefined();
});

test('says which servers hold the entry that a script waits for', () => {
  const s1 = { id: 'S1', state: { ...leading(2), log: logOf(1, 2) }, disk: state({ log: logOf(1) }) };
  const s2 = { id: 'S2', state: state({ log: logOf(1, 2) }), disk: state({ log: logOf(1, 2) }) };
  const s3 = { id: 'S3', state: state({ log: logOf(1, 1) }), disk: state({ log: logOf(1, 1) }) };
  const describe = (condition: object, servers = [s1, s2, s3]) =>
    raftView.describeUnmet?.({ node: 'S1', field: 'commitIndex', ...condition }, servers);
  expect(describe({ is: 2 })).toBe("S1's entry 2 has term 2; in the log of S1, S2; on the disk of S2");
  expect(describe({ field: 'lastApplied', atLeast: 2 })).toMatch(/; committed on no server$/);
  expect(describe({ field: 'matchIndex.S2', is: 3 })).toBe("S1's log ends at entry 2");
  expect(describe({ field: 'currentTerm', is: 3 })).toBeUndefined();
  expect(describe({ is: 1 }, [{ ...s1, state: { ...s1.state, commitIndex: 2 } }])).toBeUndefined();
  expect(describe({ is: 2 }, [s1, { ...s2, state: state({ lastDiscardedIndex: 2 }) }])).toBeUndefined();
});

test('explains why a server lags behind', () => {
  const leader = { ...leading(2), log: logOf(1, 1) };
  const explain = (s2: RaftStateCopy, s1: RaftStateCopy = leader): string =>
    raftView.explainLack(
      'S2',
      new Map([
        ['S1', s1],
        ['S2', s2],
      ]),
    );
  expect(explain(state(), state())).toBe('there is no leader');
  expect(explain(state({ log: logOf(1) }))).toBe(
    "S2's log ends at entry 1, but the log of the leader S1 ends at entry 2",
  );
  expect(explain(state({ log: logOf(1, 1), commitIndex: 1 }))).toBe(
    'S2 has commitIndex 1, although its log and the log of the leader S1 both end at entry 2',
  );
  expect(raftView.explainLack('S2', new Map([['S1', leader]]))).toBe('S2 is down');
});

const caughtUp: RaftState = { ...freshRaftState(), currentTerm: 3, log: logOf(1, 2), commitIndex: 1, lastApplied: 1 };

/** Describes the lag of S2 and then of its leader S1. */
function lags(leader: Partial<RaftState>, follower: Partial<RaftState>): readonly string[] {
  const states = new Map([
    ['S1', { ...caughtUp, ...leader }],
    ['S2', { ...caughtUp, ...follower }],
  ]);
  return ['S2', 'S1'].flatMap((node) => raftConvergence.describeLag(node, 'S1', states, []) ?? []);
}

test('a leader without an entry of its term need not commit, even what a follower has committed', () => {
  expect(lags({}, { commitIndex: 2, lastApplied: 2 })).toEqual([]);
});

test("a follower may keep entries beyond the end of the leader's log", () => {
  expect(lags({}, { log: logOf(1, 2, 2) })).toEqual([]);
});

test.each<[Partial<RaftState>, Partial<RaftState>, string]>([
  [{}, { log: logOf(1) }, "S2's log still ends at entry 1, but the log of the leader S1 ends at entry 2"],
  [{ nextIndex: { S2: 3 } }, { log: logOf(1) }, "; S1's nextIndex for S2 is 3"],
  [{}, { log: logOf(1, 1) }, "S2's entry 2 still differs"],
  [{}, { currentTerm: 4 }, 'S2 is in term 4, while S1 still leads term 3'],
  [{}, { commitIndex: 0, lastApplied: 0 }, 'its commitIndex is still 0'],
  [{}, { lastApplied: 0 }, 'S2 has commitIndex 1, but its lastApplied is still 0'],
  [{ log: logOf(1, 3) }, { log: logOf(1, 3) }, 'the leader S1 still has commitIndex 1'],
])('describes lag %#', (leader, follower, expected) => {
  expect(lags(leader, follower)).toEqual([expect.stringContaining(expected)]);
});
