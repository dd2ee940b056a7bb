import { expect, test } from 'vitest';
import { raftConvergence } from './convergence.ts';
import { logOf } from './data.ts';
import { freshRaftState, type RaftState } from './state.ts';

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
