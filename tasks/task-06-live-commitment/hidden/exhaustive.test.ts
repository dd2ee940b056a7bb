import { explore, logOf, put, raftRules, staleFields, test, type Explored } from '#harness/suite';
import type { AppendEntries, RaftState } from '#tasks/task-06-live-commitment';

const checkers = ['MATCH-SOUND', 'COMMIT-MONO', 'LAO', 'LM', 'MAJORITY', 'LC', 'SMS', 'ANSWER'] as const;

/** Code that awaits reaches a new state after every event, so `runsMax` limits the search. */
const sharedOptions = {
  servers: 3,
  network: 'reordering',
  stale: staleFields,
  statesMax: 60_000,
  runsMax: 2500,
} as const;

test('commits and replies correctly, regardless of message order', () =>
  explore({
    ...sharedOptions,
    name: 'three servers, S1 leads, two commands; messages may be reordered, duplicated or lost',
    start: Object.fromEntries(['S1', 'S2', 'S3'].map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
    setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    may: [
      { do: 'ask', nodes: ['S1'], message: put('x'), times: 1 },
      { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat', times: 1 },
    ],
    goals: [
      {
        node: 'S1',
        when: [{ field: 'commitIndex', is: 3 }],
        otherwise: 'S1 never reaches commitIndex 3',
        rule: raftRules.commitment,
      },
    ],
    checkers,
  }));

/** S3 is already campaigning in term 5 when S1 wins term 4 with S2's vote. */
const s3CampaignsInTerm5: Readonly<Record<string, Partial<RaftState>>> = {
  S1: { currentTerm: 3, log: logOf(2) },
  S2: { currentTerm: 3, log: logOf(2) },
  S3: { currentTerm: 5, votedFor: 'S3', log: logOf(3) },
};

const s1LeadsTerm4: NonNullable<Explored['setup']> = [
  { do: 'fire', node: 'S1', timer: 'election' },
  { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
];

/** S2's vote makes S3 the leader of term 5. */
const s2VotesForS3 = {
  do: 'inject',
  from: 'S3',
  to: 'S2',
  message: { type: 'RequestVote', term: 5, candidateId: 'S3', lastLogIndex: 1, lastLogTerm: 3 },
} as const;

const appendFromTerm5: AppendEntries = {
  type: 'AppendEntries',
  term: 5,
  leaderId: 'S3',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: logOf(3),
  leaderCommit: 0,
};

const leadsTerm6 = [
  { field: 'role', is: 'leader' },
  { field: 'currentTerm', is: 6 },
] as const;

/** S2 acknowledges entry 1 in term 4. The reply stays in flight while S1 is deposed in term 5 and wins term 6. */
const staleReply: Explored = {
  ...sharedOptions,
  name: 'S1 leads term 4, steps down in term 5 and leads term 6; a reply from term 4 may arrive at any time',
  start: s3CampaignsInTerm5,
  setup: [
    ...s1LeadsTerm4,
    { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S2', field: 'leaderId', is: 'S1' } },
    s2VotesForS3,
    { do: 'ask', node: 'S1', message: put('x') },
    { do: 'crash', node: 'S3' },
  ],
  may: [
    { do: 'inject', from: 'S3', to: 'S1', message: appendFromTerm5 },
    { do: 'fire', nodes: ['S1'], timer: 'election', when: [{ field: 'currentTerm', is: 5 }], times: 1 },
  ],
  goals: [{ node: 'S1', when: leadsTerm6, otherwise: 'S1 never leads term 6', rule: raftRules.progress }],
  checkers,
};

/** Two clients' entries at indices 2 and 3 are overwritten, and a new command reuses index 2. */
const indexReused: Explored = {
  ...sharedOptions,
  name: "two clients' entries on S1 are overwritten in term 5; S1 then leads term 6 and gets a new command",
  start: s3CampaignsInTerm5,
  setup: [
    ...s1LeadsTerm4,
    { do: 'ask', node: 'S1', message: put('x') },
    { do: 'ask', node: 'S1', message: put('y') },
    // The entries reach no other server.
    { do: 'deliver', among: ['S1'] },
    s2VotesForS3,
    { do: 'inject', from: 'S3', to: 'S1', message: appendFromTerm5 },
    { do: 'fire', node: 'S1', timer: 'election' },
    { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
    { do: 'crash', node: 'S3' },
  ],
  may: [
    { do: 'ask', nodes: ['S1'], message: put('w'), when: leadsTerm6, times: 1 },
    { do: 'fire', nodes: ['S1'], timer: 'heartbeat', when: leadsTerm6, times: 1 },
  ],
  // The goal doesn't require a commit. RPCs from term 4 neither return nor time out here, and correct code may wait for
  // them.
  goals: [
    {
      node: 'S1',
      when: [...leadsTerm6, { field: 'log.length', is: 2 }],
      otherwise: "S1 never leads term 6 with two entries in its log: entry 1 and the client's command",
      rule: raftRules.progress,
    },
  ],
  checkers,
};

test('does not reuse old replies or waiting clients after it is re-elected', async () => {
  await explore(staleReply);
  await explore(indexReused);
});
