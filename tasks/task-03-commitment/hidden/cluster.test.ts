import {
  idleRuns,
  inOrder,
  logOf,
  outlastingRuns,
  raftRules,
  sample,
  simulate,
  simulateAll,
  test,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import { sizedRuns } from '#harness/unstable';
import { commits, space } from './fuzz.ts';
import { sizes } from './sizes.ts';

const put = (key: string): object => ({ command: { op: 'put', key, value: key } });

function untilElected(node: string, term: number): ScriptStep {
  return {
    do: 'until',
    all: [
      { node, field: 'role', is: 'leader' },
      { node, field: 'currentTerm', is: term },
    ],
    withinMs: 300,
    otherwise: `${node} must win the election for term ${term}`,
    rule: raftRules.progress,
  };
}

/** Replays Fig. 8(a) to (c): S1 restarts and wins term 4, and entry 2 of term 2 reaches a third server. */
const upToFigure8c: readonly ScriptStep[] = [
  { do: 'note', text: 'Fig. 8(a): S1 leads term 2 and replicates entry 2 to S2 alone' },
  { do: 'connect', groups: [['S1', 'S2', 'S3']] },
  { do: 'timeout', node: 'S1', timer: 'election' },
  untilElected('S1', 2),
  { do: 'connect', groups: [['S1', 'S2']] },
  { do: 'ask', node: 'S1', message: put('x') },
  {
    do: 'until',
    all: [{ node: 'S2', field: 'log.length', is: 2 }],
    withinMs: 500,
    otherwise: 'S1 must replicate entry 2 to S2',
    rule: raftRules.progress,
  },
  { do: 'wait', ms: 20 },
  { do: 'crash', node: 'S1' },
  { do: 'note', text: 'Fig. 8(b): S5 wins term 3 with S3 and S4, and takes another entry 2' },
  { do: 'connect', groups: [['S3', 'S4', 'S5']] },
  { do: 'timeout', node: 'S5', timer: 'election' },
  { do: 'wait', ms: 60 },
  { do: 'timeout', node: 'S5', timer: 'election' },
  untilElected('S5', 3),
  { do: 'connect', groups: [] },
  { do: 'ask', node: 'S5', message: put('y') },
  { do: 'wait', ms: 20 },
  { do: 'crash', node: 'S5' },
  { do: 'note', text: 'Fig. 8(c): S1 is back, wins term 4, and replicates entry 2 to S3' },
  { do: 'restart', node: 'S1' },
  { do: 'connect', groups: [['S1', 'S2', 'S3']] },
  { do: 'timeout', node: 'S1', timer: 'election' },
  { do: 'wait', ms: 60 },
  { do: 'timeout', node: 'S1', timer: 'election' },
  untilElected('S1', 4),
  {
    do: 'until',
    all: [
      { node: 'S3', field: 'log.length', atLeast: 2 },
      { node: 'S1', field: 'matchIndex.S3', atLeast: 2 },
      { node: 'S1', field: 'matchIndex.S2', atLeast: 2 },
    ],
    withinMs: 1000,
    otherwise: 'S2 and S3 must store and confirm entry 2',
    rule: raftRules.progress,
  },
  { do: 'wait', ms: 120 },
];

/** S1 crashes. S5, whose last entry has term 3, restarts and campaigns in term 5. */
const s5CampaignsInTerm5: readonly ScriptStep[] = [
  { do: 'crash', node: 'S1' },
  { do: 'restart', node: 'S5' },
  { do: 'connect', groups: [['S2', 'S3', 'S4', 'S5']] },
  { do: 'timeout', node: 'S5', timer: 'election' },
  { do: 'wait', ms: 60 },
  { do: 'timeout', node: 'S5', timer: 'election' },
];

const figure8: Omit<Scenario, 'name' | 'script'> = {
  servers: 5,
  manualTimers: ['election'],
  start: Object.fromEntries(['S1', 'S2', 'S3', 'S4', 'S5'].map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
};

/** Code that never commits loses no committed entry, so the tests that forbid a commit also run this scenario. */
const firstEntry: Scenario = {
  name: 'the first entry reaches all three servers',
  servers: 3,
  manualTimers: ['election'],
  script: [
    { do: 'timeout', node: 'S1', timer: 'election' },
    untilElected('S1', 1),
    { do: 'ask', node: 'S1', message: put('x') },
    {
      do: 'until',
      all: [{ node: 'S1', field: 'commitIndex', is: 1 }],
      withinMs: 500,
      otherwise: 'S1 must commit entry 1 once a majority has it',
      rule: raftRules.commitment,
    },
  ],
};

test('does not commit an older entry that a later leader replaces', async () => {
  await simulate({
    scenario: {
      ...figure8,
      name: 'a later leader overwrites entry 2 (Raft Fig. 8d)',
      situations: [
        inOrder(
          "S5's entry 2 replaced S1's on S3",
          { node: 'S3', after: { log: { 1: { term: 2 } } } },
          { node: 'S3', after: { log: { 1: { term: 3 } } } },
        ),
      ],
      script: [
        ...upToFigure8c,
        { do: 'note', text: 'Fig. 8(d): S5 is back, wins term 5, and overwrites entry 2' },
        ...s5CampaignsInTerm5,
        untilElected('S5', 5),
        { do: 'wait', ms: 300 },
      ],
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO'],
    seeds: 5,
  });
  await simulate({ scenario: firstEntry, checkers: ['MAJORITY'], seeds: 1 });
});

test('commits an older entry once a current-term entry reaches a majority', () =>
  simulate({
    scenario: {
      ...figure8,
      name: 'the leader replicates entry 3 of its own term, and then crashes (Raft Fig. 8e)',
      script: [
        ...upToFigure8c,
        { do: 'note', text: 'Fig. 8(e): S1 replicates entry 3 of its own term 4 to S2 and S3' },
        { do: 'ask', node: 'S1', message: put('z') },
        {
          do: 'until',
          all: [{ node: 'S1', field: 'commitIndex', is: 3 }],
          withinMs: 500,
          otherwise: 'S1 must commit entry 3 of its own term once it can reach a majority',
          rule: raftRules.commitmentInOwnTerm,
        },
        ...s5CampaignsInTerm5,
        { do: 'wait', ms: 100 },
      ],
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO'],
    seeds: 3,
  }));

test('does not commit an entry that a leader crash could lose', async () => {
  await simulate({
    scenario: {
      name: 'the leader crashes before its own disk write finishes',
      situations: [
        inOrder('S1 crashed without entry 2 on its disk', { node: 'S1', kind: 'crash', disk: { log: { length: 1 } } }),
      ],
      servers: 3,
      manualTimers: ['election'],
      start: Object.fromEntries(['S1', 'S2', 'S3'].map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
      script: [
        { do: 'timeout', node: 'S1', timer: 'election' },
        untilElected('S1', 2),
        { do: 'wait', ms: 30 },
        { do: 'note', text: "S1's disk is slow; entry 2 is on S2's disk before it is on S1's" },
        { do: 'connect', groups: [['S1', 'S2']] },
        { do: 'slow-disk', node: 'S1', byMs: 2000 },
        { do: 'ask', node: 'S1', message: put('x') },
        {
          do: 'until',
          all: [{ node: 'S1', field: 'matchIndex.S2', is: 2 }],
          withinMs: 500,
          otherwise: 'S2 must confirm entry 2 to S1',
          rule: raftRules.progress,
        },
        { do: 'wait', ms: 20 },
        { do: 'crash', node: 'S1' },
        { do: 'slow-disk', node: 'S1', byMs: 0 },
        { do: 'restart', node: 'S1' },
        { do: 'note', text: 'S1 is back without entry 2, and votes for S3' },
        { do: 'connect', groups: [['S1', 'S3']] },
        { do: 'timeout', node: 'S3', timer: 'election' },
        untilElected('S3', 3),
        { do: 'wait', ms: 100 },
      ],
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO'],
    seeds: 5,
  });
  await simulate({ scenario: firstEntry, checkers: ['MAJORITY'], seeds: 1 });
});

test('keeps committed entries through crashes and partitions', async () => {
  await simulate({
    scenario: {
      name: 'five servers, lossy network, crashes and partitions',
      servers: 5,
      network: { loss: 0.05, duplication: 0.05, late: 0.05 },
      faults: { kinds: ['crash', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'], episodes: 6, forMs: 3000 },
      workload: { everyMs: 75, command: (count) => put(`key ${count}`) },
      settleWithinMs: 5000,
    },
    checkers: ['LC', 'SMS', 'COMMIT-MONO', 'ES'],
    seeds: 6,
  });
  await sample(commits, 250);
  await simulateAll(idleRuns(space));
  await simulateAll(outlastingRuns(space));
  await simulateAll(sizedRuns(sizes));
});
