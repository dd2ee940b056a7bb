import { ask, connect, crash, note, put, raftRules, restart, stepsWithin, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';

export const { until } = stepsWithin(500);
export const { untilElected } = stepsWithin(300);

/** Replays Fig. 8(a) to (c): S1 restarts and wins term 4, and entry 2 of term 2 reaches a third server. */
export const upToFigure8c: readonly ScriptStep[] = [
  note('Fig. 8(a): S1 leads term 2 and replicates entry 2 to S2 alone'),
  connect(['S1', 'S2', 'S3']),
  timeout('S1', 'election'),
  untilElected('S1', 2),
  connect(['S1', 'S2']),
  ask('S1', put('x')),
  until([{ node: 'S2', field: 'log.length', is: 2 }], 'S1 must replicate entry 2 to S2'),
  wait(20),
  crash('S1'),
  note('Fig. 8(b): S5 wins term 3 with S3 and S4, and takes another entry 2'),
  connect(['S3', 'S4', 'S5']),
  timeout('S5', 'election'),
  wait(60),
  timeout('S5', 'election'),
  untilElected('S5', 3),
  connect(),
  ask('S5', put('y')),
  wait(20),
  crash('S5'),
  note('Fig. 8(c): S1 is back, wins term 4, and replicates entry 2 to S3'),
  restart('S1'),
  connect(['S1', 'S2', 'S3']),
  timeout('S1', 'election'),
  wait(60),
  timeout('S1', 'election'),
  untilElected('S1', 4),
  stepsWithin(1000).until(
    [
      { node: 'S3', field: 'log.length', atLeast: 2 },
      { node: 'S1', field: 'matchIndex.S3', atLeast: 2 },
      { node: 'S1', field: 'matchIndex.S2', atLeast: 2 },
    ],
    'S2 and S3 must store and confirm entry 2',
  ),
  wait(120),
];

/** S1 crashes. S5, whose last entry has term 3, restarts and campaigns in term 5. */
export const s5CampaignsInTerm5: readonly ScriptStep[] = [
  crash('S1'),
  restart('S5'),
  connect(['S2', 'S3', 'S4', 'S5']),
  timeout('S5', 'election'),
  wait(60),
  timeout('S5', 'election'),
];

/** The simplest commit, which the tests that forbid a commit also require. */
export const firstEntry: Scenario = {
  name: 'the first entry reaches all three servers',
  servers: 3,
  manualTimers: ['election'],
  script: [
    timeout('S1', 'election'),
    untilElected('S1', 1),
    ask('S1', put('x')),
    until(
      [{ node: 'S1', field: 'commitIndex', is: 1 }],
      'S1 must commit entry 1 once a majority has it',
      raftRules.commitment,
    ),
  ],
};
