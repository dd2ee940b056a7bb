import { expect, test } from 'vitest';
import * as sentAhead from '../../../solutions/task-01-log-replication/accepted/sent-ahead.ts';
import { allReferenceParts, raftNode } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import type { ProtocolView, ScriptStep } from '../../harness/cluster/scenario.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import { raftCheckers } from './checkers/index.ts';
import { uncompactedLog } from './log.ts';
import type { LeaderPart, RaftContext } from './parts.ts';
import { muteLeader } from './mute-leader.ts';
import { freshRaftState, type RaftState } from './state.ts';
import { raftView } from './view.ts';

const { leader: reference, live } = allReferenceParts;

const movesAfterSending: LeaderPart = {
  ...reference,
  onAppendEntriesReply(state, answer, ctx) {
    void reference.onAppendEntriesReply(state, answer, ctx);
    if (state.role === 'leader' && !answer.reply.success) state.nextIndex[answer.from] = ctx.log.lastIndex(state) + 1;
  },
};

const waitsFirst: LeaderPart = {
  ...sentAhead,
  async onAppendEntriesReply(state, answer, ctx) {
    await ctx.persist();
    sentAhead.onAppendEntriesReply(state, answer, ctx);
  },
};

/** S3 misses two entries, then S2 is elected and must decrease nextIndex for S3. */
const script: readonly ScriptStep[] = [
  { do: 'connect', groups: [['S1', 'S2']] },
  { do: 'timeout', node: 'S1', timer: 'election' },
  { do: 'wait', ms: 100 },
  ...['a', 'b'].map((key): ScriptStep => ({
    do: 'ask',
    node: 'S1',
    message: { command: { op: 'put', key, value: 1 } },
  })),
  { do: 'wait', ms: 300 },
  { do: 'timeout', node: 'S2', timer: 'election' },
  { do: 'wait', ms: 100 },
];

test.each([
  ['as it makes a message', sentAhead],
  ['after it has sent one', movesAfterSending],
  ['after a wait', waitsFirst],
])('with a live part, a peer catches up if the leader part advances nextIndex %s', async (_when, leader) => {
  const { broken, error } = await runScenario({
    scenario: { name: 'a peer is behind', servers: 3, manualTimers: ['election'], script, settleWithinMs: 3000 },
    seed: 1,
    open: openWith(raftNode({ leader, ...(live && { live }) })),
    protocol: raftView as unknown as ProtocolView,
    checkers: Object.values(raftCheckers),
  });
  expect(broken?.violation ?? error?.fault).toBeUndefined();
});

test('keeps the lower nextIndex of two dropped retries', () => {
  const log = Array.from({ length: 9 }, () => ({ term: 1, command: { op: 'noop' } as const }));
  const state: RaftState = {
    ...freshRaftState(),
    role: 'leader',
    currentTerm: 1,
    log,
    nextIndex: { S2: 5 },
    matchIndex: { S2: 0 },
  };
  const ctx = { id: 'S1', peers: ['S2'], log: uncompactedLog } as unknown as RaftContext;
  const leader = muteLeader(sentAhead);
  const requests = [leader.makeAppendEntries(state, 'S2', ctx), leader.makeAppendEntries(state, 'S2', ctx)];
  expect(requests.map(({ prevLogIndex }) => prevLogIndex)).toEqual([4, 9]);
  for (const request of requests)
    void leader.onAppendEntriesReply(state, { from: 'S2', request, reply: { term: 1, success: false } }, ctx);
  expect(leader.makeAppendEntries(state, 'S2', ctx).prevLogIndex).toBe(3);
});
