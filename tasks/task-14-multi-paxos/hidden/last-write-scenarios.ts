import { ask, connect, crash, crashesAfterWrites, roundOf, simulateAll, traces, write } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId } from '#tasks/task-14-multi-paxos';
import { oldBallot } from './calls.ts';
import { checkers, elect, persistedState, untilExecuted, v1, v3, v4 } from './scenarios.ts';

/** S2 and S3 have chosen slots 1 and 3. Each replaces those votes, and casts new ones in slots 2 and 4. */
const replacedVotes: Scenario = {
  name: 'S2 and S3 have accepted slots 1 and 3; S2 takes over and gets a command',
  servers: 3,
  manualTimers: ['election'],
  start: {
    S1: persistedState(oldBallot, {}),
    S2: persistedState(roundOf(2, 'S3'), { 1: v1, 3: v3 }),
    S3: persistedState(roundOf(2, 'S3'), { 1: v1, 3: v3 }),
  },
  script: [connect(['S2', 'S3']), ...elect('S2'), ask('S2', { command: v4 }), untilExecuted(['S2'], 4)],
};

/** Leaves only S1 and `node`, which must execute slots 1 to 3 without any request. */
const recoveryWithS1 = (node: NodeId, other: NodeId) => (): readonly ScriptStep[] => [
  crash(other),
  connect(['S1', node]),
  { do: 'free-timers' },
  untilExecuted(['S1', node], 3),
];

/**
 * Crashes S2, and then S3, after each of its writes. Only the restarted server can then tell S1 of the chosen values.
 */
export async function crashAfterEachWrite(): Promise<void> {
  const runs = await traces({ scenario: replacedVotes, checkers, seeds: 1 });
  for (const [node, other] of [
    ['S2', 'S3'],
    ['S3', 'S2'],
  ] as const) {
    await simulateAll({
      checkers,
      seeds: 1,
      scenarios: crashesAfterWrites(replacedVotes, runs, { node, recovery: recoveryWithS1(node, other) }),
    });
  }
}

/** S1 and `other` have chosen slots 1 and 3. The third server still has its own older votes for other values. */
function conflictingVotes(node: NodeId, other: NodeId): Scenario {
  const chosen = persistedState(roundOf(2, 'S1'), { 1: v1, 3: v3 });
  const { accepted: lost } = persistedState(roundOf(1, node), {
    1: write('lost', 'c2'),
    2: write('lost', 'c3'),
    3: write('lost', 'c4'),
  });
  return {
    name: `slots 1 and 3 are chosen, but ${node} has older votes for other values; S2 takes over with S3`,
    servers: 3,
    manualTimers: ['election'],
    start: { S1: chosen, [other]: chosen, [node]: { ...chosen, accepted: lost } },
    script: [connect(['S2', 'S3']), ...elect('S2'), untilExecuted(['S2'], 3)],
  };
}

/**
 * Crashes `node` after each of its writes. Its votes then compete with S1's, and must not displace the chosen values.
 */
export async function crashWhileReplacingVotes(node: NodeId, other: NodeId): Promise<void> {
  const scenario = conflictingVotes(node, other);
  const runs = await traces({ scenario, checkers, seeds: 1 });
  await simulateAll({
    checkers,
    seeds: 1,
    scenarios: crashesAfterWrites(scenario, runs, { node, recovery: recoveryWithS1(node, other) }),
  });
}
