import { allHoldEntry1, inOrder, put, raftRules } from '#harness/suite';
import { ask, connect, crash, expect, note, slowDisk, stepsWithin, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import { allFive, COMMIT_DEADLINE_MS } from './calls.ts';

export const { until, elect } = stepsWithin(1500);

export const threeServers = allHoldEntry1(['S1', 'S2', 'S3']);
export const fiveServers = allHoldEntry1(allFive);

export const committed = (node: string, index: number) => [{ node, field: 'commitIndex', atLeast: index }];

/** Isolates each of `servers`. The rest stay connected. */
export const isolate = (...servers: readonly string[]): ScriptStep =>
  connect(
    allFive.filter((id) => !servers.includes(id)),
    ...servers.map((id) => [id]),
  );

/** The two followers that fail: the first peers, the last peers, or one at each end. */
export const followerPairs = [
  ['S2', 'S3'],
  ['S4', 'S5'],
  ['S2', 'S5'],
] as const;

/** In a single-server cluster, the leader's own write completes the majority. */
export const oneServer: Scenario = {
  ...allHoldEntry1(['S1']),
  name: 'a cluster of one server',
  script: [
    ...elect('S1', 2),
    ask('S1', put('x')),
    until(committed('S1', 2), 'S1 is the whole cluster, so it must write entry 2 to its disk and then commit it'),
    until(
      [{ node: 'S1', field: 'lastApplied', is: 2 }],
      'S1 must apply entry 2 once it is committed',
      raftRules.answers,
    ),
  ],
};

/** The reply that completes the majority acknowledges less than the leader's whole log. */
export const majorityOnPartialReply: Scenario = {
  ...threeServers,
  name: 'S3 is down; S2 confirms entry 2 after S1 has appended entry 3, and then sends no more replies',
  situations: [
    inOrder('S1 committed entry 2 with entry 3 in its log', {
      node: 'S1',
      after: { commitIndex: 2 },
      before: { commitIndex: 0, log: { length: 3 } },
    }),
  ],
  network: { delayMsMin: 1, delayMsMax: 1 },
  script: [
    crash('S3'),
    ...elect('S1', 2),
    wait(60),
    slowDisk('S2', 8),
    ask('S1', put('x')),
    until([{ node: 'S2', field: 'log.length', is: 2 }], 'S1 must replicate entry 2 to S2'),
    { do: 'cut', links: [['S1', 'S2']] },
    ask('S1', put('y')),
    wait(100),
    expect(
      committed('S1', 2),
      'S1 must commit entry 2 without further replies, once it is on the disks of S1 and S2',
      raftRules.commitLatency,
    ),
    expect(
      [{ node: 'S1', field: 'lastApplied', is: 2 }],
      'S1 must apply entry 2 once it is committed',
      raftRules.answers,
    ),
  ],
};

/** If the leader sends before it writes, no reply follows that write, so only the write can trigger the commit. */
export const majorityOnOwnWrite: Scenario = {
  ...threeServers,
  name: "S3 is down, and S1's disk is slow; S2 confirms entry 2, and then S1 is isolated",
  network: { delayMsMin: 1, delayMsMax: 1 },
  script: [
    crash('S3'),
    ...elect('S1', 2),
    wait(60),
    slowDisk('S1', 80),
    ask('S1', put('x')),
    until(
      [{ node: 'S1', field: 'matchIndex.S2', is: 2 }],
      'S1 must replicate entry 2 to S2, and raise matchIndex[S2] to 2',
    ),
    wait(5),
    connect(['S1'], ['S2']),
    until(
      committed('S1', 2),
      'S1 must commit entry 2 without further replies, once it is on the disks of S1 and S2',
      raftRules.commitLatency,
    ),
    until(
      [{ node: 'S1', field: 'lastApplied', is: 2 }],
      'S1 must apply entry 2 once it is committed',
      raftRules.answers,
    ),
  ],
};

const commitsInTime = (index: number, otherwise: string): ScriptStep =>
  stepsWithin(COMMIT_DEADLINE_MS).until(committed('S1', index), otherwise, raftRules.commitLatency);

/**
 * Builds a scenario that runs the `impair` steps on a healthy cluster. Three commands must then each commit within the
 * deadline.
 */
export function impairedCluster(name: string, impair: readonly ScriptStep[]): Scenario {
  const deadline = `S1 must commit the entry within ${COMMIT_DEADLINE_MS} ms while it can reach a majority`;
  return {
    ...fiveServers,
    name,
    script: [
      ...elect('S1', 2),
      wait(30),
      ask('S1', put('w')),
      until(committed('S1', 2), 'S1 must commit entry 2 while it can reach every server'),
      wait(40),
      ...impair,
      ask('S1', put('x')),
      commitsInTime(3, `entry 3: ${deadline}`),
      wait(90),
      ask('S1', put('y')),
      commitsInTime(4, `entry 4: ${deadline}`),
      wait(800),
      ask('S1', put('z')),
      commitsInTime(5, `entry 5: ${deadline}`),
    ],
  };
}

/** Election timers are enabled, so a follower campaigns after 150 to 300 ms without a heartbeat. */
export function isolatedFor2s(pair: readonly string[]): Scenario {
  const others = allFive.filter((id) => !pair.includes(id));
  return {
    ...fiveServers,
    manualTimers: [],
    name: `${pair.join(' and ')} are unreachable for two seconds, while election timers are running`,
    script: [
      ...elect('S1', 2),
      wait(30),
      isolate(...pair),
      ask('S1', put('x')),
      wait(1000),
      ask('S1', put('y')),
      wait(1000),
      expect(
        others.map((node) => ({ node, field: 'currentTerm', is: 2 })),
        "S1's heartbeats must keep the servers that it can reach in term 2",
        raftRules.heartbeats,
      ),
      expect(
        [{ node: 'S1', field: 'role', is: 'leader' }],
        'S1 must stay the leader while it can reach a majority',
        raftRules.heartbeats,
      ),
    ],
  };
}

/**
 * Builds a scenario in which S1 accepts commands in a minority partition while S5 becomes the leader. Then the
 * partition heals.
 */
export function deposedInMinority(
  name: string,
  minority: readonly string[],
  afterwards: readonly ScriptStep[] = [],
): Scenario {
  const others = allFive.filter((id) => !minority.includes(id));
  return {
    ...fiveServers,
    name,
    script: [
      ...elect('S1', 2),
      wait(30),
      connect(minority),
      ask('S1', put('x')),
      ask('S1', put('y')),
      wait(150),
      note('S5 is elected by the others, and commits other entries'),
      connect(minority, others),
      ...elect('S5', 3),
      ask('S5', put('z')),
      until(committed('S5', 2), 'S5 must commit its new entry while it can reach a majority'),
      connect(allFive),
      until(
        [{ node: 'S1', field: 'currentTerm', atLeast: 3 }],
        "S1 must adopt the new leader's term once the partition heals",
      ),
      until([{ node: 'S1', field: 'log.1.term', is: 3 }], 'S5 must replicate its entry of term 3 to S1'),
      ...afterwards,
    ],
    settleWithinMs: 3000,
    mustAnswer: true,
  };
}

/** Catches code that remembers S2's progress from term 2 and so ignores the same index in term 4. */
export const sameIndexConfirmedAgain = deposedInMinority(
  'S2 confirmed entry 3 in term 2; in term 4, its reply completes the majority for a different entry 3',
  ['S1', 'S2'],
  [
    until([{ node: 'S2', field: 'log.1.term', is: 3 }], 'S5 must replicate its entry of term 3 to S2'),
    ...elect('S1', 4),
    wait(70),
    isolate('S4', 'S5'),
    slowDisk('S2', 20),
    ask('S1', put('w')),
    until(
      committed('S1', 3),
      'S1 must commit entry 3 of term 4 while it can reach a majority',
      raftRules.commitLatency,
    ),
  ],
);
