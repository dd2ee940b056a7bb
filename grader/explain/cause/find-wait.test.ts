import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import * as sticky from '../../../solutions/task-05-election-restriction/accepted/sticky.ts';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import type { ElectionPart } from '../../protocols/raft/parts.ts';
import { put } from '../../protocols/raft/script.ts';
import { writesOvertaken } from '../../harness/suite/scenarios/write-scenarios.ts';

/**
 * Finds the cause after injecting a bug into a design that stores votes privately and harmlessly awaits its write when
 * voting.
 */
async function causeWith(wrong: Partial<ElectionPart>) {
  const onRequestVote: ElectionPart['onRequestVote'] = async (state, message, ctx) => {
    const reply = sticky.onRequestVote(state, message, ctx);
    await ctx.persist();
    return reply;
  };
  const bound = bindTo(() => ({ ...sticky, onRequestVote, ...wrong }), fileURLToPath(import.meta.url), {
    task: 'task-05-election-restriction',
    part: 'election',
    exports: Object.keys(sticky),
  });
  const { verdict, failure } = await bound.runTest(async () => {
    for (const scenario of writesOvertaken('election', () => put('x')))
      await bound.simulate({ scenario, checkers: ['ROLES', 'ONE-VOTE'], seeds: 30 });
  });
  expect(verdict).toBe('fail');
  return failure?.cause;
}

test('blames the function whose wait is harmful when two functions wait', async () => {
  const cause = await causeWith({
    async startElection(state, ctx) {
      Object.assign(state, {
        role: 'candidate',
        currentTerm: state.currentTerm + 1,
        votedFor: ctx.id,
        own: { voters: new Set([ctx.id]) },
      });
      await ctx.persist();
      for (const peer of ctx.peers)
        ctx.send(peer, {
          type: 'RequestVote',
          term: state.currentTerm,
          candidateId: ctx.id,
          lastLogIndex: 0,
          lastLogTerm: 0,
        });
    },
  });
  expect(cause).toMatchObject({
    function: 'startElection',
    should: 'acts before it waits, or checks again afterwards',
  });
});

test('a harmless wait is not blamed for the mistake of another function', async () => {
  const cause = await causeWith({
    onVoteReply(state, { reply }) {
      if (reply.voteGranted && state.role === 'candidate') state.role = 'leader';
    },
  });
  expect(cause?.function).toBe('onVoteReply');
});
