import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { allReferenceParts, referenceStore } from '../../testing/harness/reference-parts.ts';
import { sampleSize } from '../../testing/sample.ts';
import type { Scenario } from '../cluster/scenario.ts';
import type { AppendEntries, RequestVote } from '../../protocols/raft/messages.ts';
import type { LeaderPart, RaftContext } from '../../protocols/raft/parts.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import type { LoadedModule } from '../protocol/node-factory.ts';
import type { LearnerPart, SuiteBinding } from './binding.ts';
import { raftRules } from '../../protocols/raft/rules.ts';
import type { Simulated } from './verbs/simulate.ts';
import type { Row } from './row.ts';

const file = fileURLToPath(import.meta.url);
const { follower, election, snapshots } = allReferenceParts;

const faultyScenario: Scenario = {
  name: 'three servers and two clients in bad weather',
  servers: 3,
  clients: 2,
  network: { loss: 0.05, duplication: 0.1, late: 0.1 },
  faults: { kinds: ['crash', 'isolate', 'split'], episodes: 6, forMs: 2500 },
  workload: {
    everyMs: 60,
    command: (count) => (count % 3 === 0 ? { type: 'read', key: 'x' } : { type: 'write', key: 'x', value: count }),
  },
  settleWithinMs: 6000,
  mustAnswer: true,
};

const capstone: Partial<SuiteBinding> = {
  task: 'task-10-linearizable-kv',
  part: 'store',
  exports: ['onRequest', 'toReply', 'perform', 'specify'],
};

function asLearnerParts(parts: Readonly<Record<string, object | undefined>>): Readonly<Record<string, LearnerPart>> {
  return Object.fromEntries(
    Object.entries(parts).map(([task, module]) => [
      task,
      { file, load: () => Promise.resolve(module as unknown as LoadedModule) },
    ]),
  );
}

/** Runs task 10 with references standing in for the learner's earlier parts, except those in `changed`. */
function run(
  changed: Readonly<Record<string, object>>,
  store: object = {},
  simulated: Partial<Simulated> = {},
): Promise<HiddenTestResult> {
  const own = asLearnerParts({
    'task-02-log-matching': follower,
    'task-05-election-restriction': election,
    'task-09-snapshots': snapshots,
    ...changed,
  });
  const bound = bindTo(() => ({ ...referenceStore, ...store }), file, { ...capstone, own });
  return bound.runTest(() =>
    bound.simulate({
      scenario: faultyScenario,
      checkers: ['DUR', 'LM', 'LAO', 'LC', 'SMS', 'APPLY-ORDER', 'SNAPSHOT'],
      seeds: 12,
      ...simulated,
    }),
  );
}

/** Wraps a handler so that `persist` does nothing. */
function withoutPersist<Message, Reply>(handler: (state: RaftState, message: Message, ctx: RaftContext) => Reply) {
  return (state: RaftState, message: Message, ctx: RaftContext): Reply =>
    handler(state, message, Object.assign(ctx, { persist: () => Promise.resolve() }));
}

describe('a capstone', () => {
  test("passes when the learner's earlier parts are correct", async () => {
    const seeds = sampleSize(12);
    expect(await run({}, {}, { seeds })).toMatchObject({ verdict: 'pass', runs: seeds });
  });

  test("runs table rows from any state, even if the learner's earlier parts need initialization", async () => {
    const { leader } = allReferenceParts;
    const statefulLeader: LeaderPart = {
      ...leader,
      becomeLeader: (state, ctx) => {
        state.own['sent'] = {};
        leader.becomeLeader(state, ctx);
      },
      onClientCommand: (state, message, ctx) => {
        Object.assign(state.own['sent'] as object, { S2: true });
        return leader.onClientCommand(state, message, ctx);
      },
    };
    const bound = bindTo(() => ({ ...referenceStore }), file, {
      ...capstone,
      own: asLearnerParts({ 'task-01-log-replication': statefulLeader }),
    });
    const write = { type: 'write', key: 'x', value: 1, clientId: 'C1', seq: 1 };
    const row: Row = {
      name: 'a leader',
      state: { role: 'leader', currentTerm: 1 },
      calls: [{ call: 'onRequest', with: write }],
      leaves: { role: 'leader' },
      because: 'It is.',
    };
    expect(await bound.runTest(() => bound.table({ rule: raftRules.specification, rows: [row] }))).toMatchObject({
      verdict: 'pass',
    });
  });

  test('blames only the faulty earlier part', async () => {
    const forgetfulFollower = {
      onAppendEntries: withoutPersist((state, message: AppendEntries, ctx) =>
        follower.onAppendEntries(state, message, ctx),
      ),
    };
    const second = await run({ 'task-02-log-matching': forgetfulFollower });
    expect(second.failure).toMatchObject({ rule: { id: 'DUR' }, culprits: ['task-02-log-matching'] });

    const forgetfulVoter = {
      ...election,
      onRequestVote: withoutPersist((state, message: RequestVote, ctx) => election.onRequestVote(state, message, ctx)),
    };
    const fifth = await run({ 'task-05-election-restriction': forgetfulVoter });
    expect(fifth.failure).toMatchObject({ rule: { id: 'DUR' }, culprits: ['task-05-election-restriction'] });

    const lossy = {
      ...snapshots,
      restore: (state: RaftState) =>
        void (state.commitIndex = state.lastApplied = state.snapshot?.lastIncludedIndex ?? 0),
    };
    const ninth = await run({ 'task-09-snapshots': lossy });
    expect(ninth.failure?.culprits).toEqual(['task-09-snapshots']);
  });

  test("blames the capstone's own part when that is faulty", async () => {
    const { verdict, failure } = await run({}, { perform: () => new Promise(() => undefined) });
    expect(verdict).toBe('fail');
    expect(failure).toMatchObject({ rule: { id: 'LIVE' }, culprits: ['task-10-linearizable-kv'] });
  });

  test('blames no part when the references also fail', async () => {
    const impossible: Scenario = {
      name: 'no time',
      servers: 3,
      clients: 1,
      faults: { kinds: ['crash'], episodes: 0, forMs: 10 },
      settleWithinMs: 1,
      mustAnswer: true,
    };
    const { verdict, failure } = await run({}, {}, { scenario: impossible, seeds: 1 });
    expect(verdict).toBe('grader-error');
    expect(failure?.summary).toContain('reference solution also fails this scenario');
    expect(failure).not.toHaveProperty('culprits');
  });
});
