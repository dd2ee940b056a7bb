import { explore, logOf, raftRules, staleFields, test, type Explored } from '#harness/suite';
import type { AppendEntries, Command, Index, LogEntry, RaftState, RequestVote } from '#tasks/task-07-apply-channel';

const checkers = ['APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS', 'ANSWER'] as const;

type AllowedAction = Explored['may'][number];

const machineTimers = (node: string): AllowedAction[] =>
  ['work 1', 'work 2', 'work 3'].map((timer) => ({ do: 'fire', nodes: [node], timer }));

/** The timers of the other Raft modules. Any other timer belongs to the apply channel. */
const anyTimerBut = ['election', 'heartbeat'];

const request: Command = { op: 'cas', key: 'k', expected: 1, value: 2, clientId: 'c1', seq: 1 };

/** Entries 2 and 3 hold the same request from c1. */
const log: LogEntry[] = [{ op: 'put', key: 'k', value: 1 } as const, request, request].map((command) => ({
  term: 1,
  command,
}));

/** Builds a heartbeat from the leader of term 1. */
const heartbeatWithCommit = (leaderCommit: Index): AppendEntries => ({
  type: 'AppendEntries',
  term: 1,
  leaderId: 'S1',
  prevLogIndex: 3,
  prevLogTerm: 1,
  entries: [],
  leaderCommit,
});

test('applies a log with a retry under every event order', () =>
  explore({
    name: 'S2 learns of commitIndex 1 and commitIndex 3; its state machine is slow, and it may crash once',
    servers: 3,
    start: { S2: { currentTerm: 1, log } },
    network: 'reordering',
    anyTimerBut,
    may: [
      ...[1, 3].map((index): AllowedAction => ({
        do: 'inject',
        from: 'S1',
        to: 'S2',
        message: heartbeatWithCommit(index),
      })),
      ...machineTimers('S2'),
      { do: 'crash', nodes: ['S2'], times: 1 },
      { do: 'restart', nodes: ['S2'] },
    ],
    goals: [
      {
        node: 'S2',
        when: [{ field: 'lastApplied', is: 3 }],
        otherwise: 'S2 never reaches lastApplied 3',
        rule: raftRules.applying,
      },
    ],
    checkers,
    statesMax: 20_000,
    runsMax: 4000,
  }));

const put = (client: string, key: string): object => ({
  command: { op: 'put', key, value: key, clientId: client, seq: 1 },
});

/** S3 is already campaigning in term 5 when S1 wins term 4 with S2's vote. */
const s3CampaignsInTerm5: Readonly<Record<string, Partial<RaftState>>> = {
  S1: { currentTerm: 3, log: logOf(2) },
  S2: { currentTerm: 3, log: logOf(2) },
  S3: { currentTerm: 5, votedFor: 'S3', log: logOf(3) },
};

/** S3 sends this message after it wins term 5 with S2's vote. */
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

/** Two clients' entries at indices 2 and 3 are overwritten, and the second client's retry reuses index 2. */
const entriesOverwritten: Explored = {
  name: 'S1 steps down from term 4 while c1 and c2 are waiting; it wins term 6, and c2 retries',
  servers: 3,
  start: s3CampaignsInTerm5,
  network: 'immediate',
  stale: staleFields,
  anyTimerBut,
  setup: [
    { do: 'fire', node: 'S1', timer: 'election' },
    { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
    { do: 'ask', node: 'S1', message: put('c1', 'x') },
    { do: 'ask', node: 'S1', message: put('c2', 'y') },
    // The entries reach no other server.
    { do: 'deliver', among: ['S1'] },
    {
      do: 'inject',
      from: 'S3',
      to: 'S2',
      message: { type: 'RequestVote', term: 5, candidateId: 'S3', lastLogIndex: 1, lastLogTerm: 3 } as never,
    },
    { do: 'inject', from: 'S3', to: 'S1', message: appendFromTerm5 },
    { do: 'fire', node: 'S1', timer: 'election' },
    { do: 'deliver', among: ['S1', 'S2'], until: { node: 'S1', field: 'role', is: 'leader' } },
    { do: 'crash', node: 'S3' },
  ],
  may: [
    { do: 'ask', nodes: ['S1'], message: put('c2', 'y'), when: leadsTerm6, times: 1 },
    { do: 'fire', nodes: ['S1'], timer: 'heartbeat', when: leadsTerm6, times: 2 },
    ...machineTimers('S1'),
  ],
  goals: [
    {
      node: 'S1',
      when: [...leadsTerm6, { field: 'lastApplied', is: 2 }],
      otherwise: 'S1 never reaches lastApplied 2 as the leader of term 6',
      rule: raftRules.applying,
    },
  ],
  checkers,
  statesMax: 30_000,
  runsMax: 4000,
};

/** The candidate's log is outdated, so S1 rejects the request but still steps down. */
const requestVoteInTerm3: RequestVote = {
  type: 'RequestVote',
  term: 3,
  candidateId: 'S3',
  lastLogIndex: 0,
  lastLogTerm: 0,
};

/** A cas that expects the value written by entry 1. */
const casOnEntry1: Command = { op: 'cas', key: 'k1', expected: 'term 1', value: 'compared', clientId: 'c1', seq: 1 };

/** While its state machine executes a request, the leader is deposed, may be re-elected, and receives a retry. */
const deposedWhileBusy: Explored = {
  name: 'S1 leads term 2, steps down in term 3 and may lead term 4; c1 retries; the state machine is slow',
  servers: 3,
  start: Object.fromEntries(['S1', 'S2', 'S3'].map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
  network: 'immediate',
  stale: staleFields,
  anyTimerBut,
  setup: [
    { do: 'fire', node: 'S1', timer: 'election' },
    { do: 'deliver', among: ['S1', 'S2'] },
    { do: 'ask', node: 'S1', message: { command: casOnEntry1 } },
    { do: 'deliver', among: ['S1', 'S2'] },
    { do: 'crash', node: 'S3' },
  ],
  may: [
    { do: 'ask', nodes: ['S1'], message: { command: casOnEntry1 }, when: [{ field: 'role', is: 'leader' }], times: 1 },
    { do: 'inject', from: 'S3', to: 'S1', message: requestVoteInTerm3, times: 1 },
    { do: 'fire', nodes: ['S1'], timer: 'election', when: [{ field: 'currentTerm', is: 3 }], times: 1 },
    ...machineTimers('S1'),
  ],
  goals: [
    {
      node: 'S1',
      when: [
        { field: 'lastApplied', atLeast: 2 },
        { field: 'currentTerm', is: 2 },
      ],
      otherwise: 'S1 never reaches lastApplied 2 in term 2',
      rule: raftRules.applying,
    },
  ],
  checkers,
  statesMax: 30_000,
  runsMax: 4000,
};

test('replies correctly when step-downs and retries happen in any order', async () => {
  await explore(entriesOverwritten);
  await explore(deposedWhileBusy);
});
