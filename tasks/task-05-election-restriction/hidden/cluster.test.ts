import {
  ask,
  connect,
  crash,
  expect,
  idleRuns,
  inOrder,
  logOf,
  note,
  outlastingRuns,
  overtakenByTerm,
  put,
  raftRules,
  release,
  restart,
  sample,
  simulate,
  simulateAll,
  simulationOf,
  sizedRuns,
  slowDisk,
  stepsWithin,
  test,
  wait,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { NodeId, RequestVote, Term } from '#tasks/task-05-election-restriction';
import { checkTimers, electionCalls, space, usesPreVote } from './fuzz.ts';
import { sizes } from './sizes.ts';
import { preVoteTimerScenarios } from './timers.ts';

const { until } = stepsWithin(1500);

const fiveServers: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5'];
const threeServers = fiveServers.slice(0, 3);

const timeout = (node: NodeId): ScriptStep => ({ do: 'timeout', node, timer: 'election' });

const untilLeader = (node: NodeId): ScriptStep =>
  until([{ node, field: 'role', is: 'leader' }], `${node} must win an election once it can reach a majority`);

/** Starts all servers in `term`, each with `entries` entries of that term. Only the script fires election timers. */
function clusterInTerm(servers: readonly NodeId[], term: Term, entries = 1): Omit<Scenario, 'name' | 'script'> {
  const log = logOf(...Array<Term>(entries).fill(term));
  return {
    servers: servers.length,
    manualTimers: ['election'],
    start: Object.fromEntries(servers.map((id) => [id, { currentTerm: term, log }])),
  };
}

/** Elects S1 and requires one command to commit on every server. */
const electS1AndCommit = (servers: readonly NodeId[], index: number): readonly ScriptStep[] => [
  timeout('S1'),
  untilLeader('S1'),
  ask('S1', put('x')),
  until(
    servers.map((node) => ({ node, field: 'commitIndex', is: index })),
    'S1 must stay the leader and commit its command on every server',
  ),
];

test('elects a leader when all logs are equal', async () => {
  const checkers = ['ONE-VOTE', 'ES', 'LC', 'SMS'] as const;
  const emptyLogs = {
    name: 'three new servers with empty logs',
    servers: 3,
    manualTimers: ['election'],
    script: electS1AndCommit(threeServers, 1),
  };
  await simulate({ scenario: emptyLogs, checkers, seeds: 5 });
  const equalLogs = {
    ...clusterInTerm(fiveServers, 1, 3),
    name: 'five servers with equal logs',
    script: electS1AndCommit(fiveServers, 4),
  };
  await simulate({ scenario: equalLogs, checkers, seeds: 5 });
  const nineServers = [...fiveServers, 'S6', 'S7', 'S8', 'S9'];
  const bareMajority = {
    ...clusterInTerm(nineServers, 9),
    name: 'nine servers in term 9; only five of them can reach each other',
    script: [connect(fiveServers), timeout('S1'), untilLeader('S1')],
  };
  await simulate({ scenario: bareMajority, checkers, seeds: 3 });
  const automaticTimers = {
    name: 'five new servers with running election timers',
    servers: 5,
    settleWithinMs: 10_000,
  };
  await simulate({ scenario: automaticTimers, checkers, seeds: 5 });
});

const duplicatedVotes: Scenario = {
  ...clusterInTerm(fiveServers, 1),
  name: 'every message is duplicated',
  situations: [
    inOrder(
      'S2 sent its vote twice',
      { node: 'S2', departure: { to: 'S1', reply: { voteGranted: true } } },
      { node: 'S2', departure: { to: 'S1', reply: { voteGranted: true } } },
    ),
  ],
  network: { duplication: 1, lateMsMax: 10 },
  script: [
    note('S1 hears S2 alone; S3 hears S4 and S5'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    timeout('S1'),
    timeout('S3'),
    untilLeader('S3'),
    wait(40),
  ],
};

const evenSplit: Scenario = {
  ...clusterInTerm(fiveServers.slice(0, 4), 1),
  name: 'a partition splits four servers into two halves',
  script: [connect(['S1', 'S2'], ['S3', 'S4']), timeout('S1'), timeout('S3'), wait(60)],
};

const staleVotes: Scenario = {
  ...clusterInTerm(fiveServers, 1),
  name: 'votes from an earlier term arrive late',
  situations: [
    inOrder(
      "S2's reply was held back before S5 won",
      { what: 'held', from: 'S2', to: 'S1' },
      { node: 'S5', after: { role: 'leader' } },
    ),
  ],
  script: [
    note('S1 starts an election in term 2 and asks S2 and S3; their answers are under way'),
    connect(['S1', 'S2', 'S3']),
    { do: 'hold', from: 'S2', to: 'S1' },
    { do: 'hold', from: 'S3', to: 'S1' },
    timeout('S1'),
    wait(20),
    note('S1 hears nobody, and starts an election in term 3'),
    connect(['S2', 'S3', 'S4', 'S5']),
    timeout('S1'),
    wait(20),
    note('S5 wins a term with all others'),
    timeout('S5'),
    wait(60),
    timeout('S5'),
    untilLeader('S5'),
    note('the answers that were under way arrive'),
    connect(['S1', 'S2', 'S3']),
    release,
    wait(20),
  ],
};

const requestToLoser: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: 'a candidate loses, and then gets a RequestVote in the same term',
  situations: [
    inOrder(
      "S1 got S3's RequestVote after its AppendEntries",
      { node: 'S1', event: { from: 'S3', message: { type: 'AppendEntries' } } },
      { node: 'S1', event: { from: 'S3', message: { type: 'RequestVote' } } },
    ),
  ],
  script: [
    note('S3 wins a term with S2; what it sends to S1 is held back'),
    { do: 'hold', from: 'S3', to: 'S1' },
    timeout('S3'),
    untilLeader('S3'),
    note('S1 starts an election too, and is refused'),
    timeout('S1'),
    wait(40),
    note('the messages of S3 arrive at S1, the newest first: those of the leader, then its request for a vote'),
    { do: 'release', order: 'newest-first' },
    wait(40),
  ],
};

const requestToLeader: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: 'the leader gets a RequestVote for its own term',
  situations: [
    inOrder('S1 got the RequestVote as the leader', {
      node: 'S1',
      event: { from: 'S3', message: { type: 'RequestVote' } },
      before: { role: 'leader' },
    }),
  ],
  script: [
    note('S1 and S3 stand for election; what S3 sends is held back'),
    { do: 'hold', from: 'S3', to: 'S1' },
    { do: 'hold', from: 'S3', to: 'S2' },
    timeout('S3'),
    timeout('S1'),
    untilLeader('S1'),
    release,
    wait(40),
  ],
};

/**
 * Fires S1's election timer and waits until S1 is in `term`. With PreVote, the term rises only after a peer replies.
 */
const s1CampaignsIn = (term: Term): readonly ScriptStep[] => [
  timeout('S1'),
  until(
    [{ node: 'S1', field: 'currentTerm', is: term }],
    `S1 must start an election in term ${term} when its timer fires`,
  ),
];

/**
 * A candidate gets replies from other terms. The unit tests cover this too, but without a pending RPC from an earlier
 * term.
 */
const repliesFromOtherTerms: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: 'a candidate gets a vote from an earlier term, and then a rejection with a higher term',
  situations: [
    inOrder('S1 got a vote of term 2 in term 3', {
      node: 'S1',
      event: { from: 'S3', reply: { term: 2, voteGranted: true } },
      before: { currentTerm: 3 },
    }),
  ],
  script: [
    connect(['S1', 'S3']),
    ...s1CampaignsIn(2),
    note('the vote of S3 in term 2 is held back'),
    { do: 'hold', from: 'S3', to: 'S1' },
    wait(30),
    connect(['S1', 'S2']),
    ...s1CampaignsIn(3),
    note('nobody hears S1 in term 3, and the vote of term 2 arrives'),
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S1', 'S3'],
        ['S2', 'S1'],
      ],
    },
    release,
    wait(30),
    expect(
      [{ node: 'S1', field: 'leaderId', is: null }],
      'S1 must know of no leader in term 3: a vote from term 2 does not count in that term',
      raftRules.votesCounted,
    ),
    // With leader stickiness, a server may reject all vote requests just after startup.
    wait(300),
    connect(['S1', 'S2']),
    ...s1CampaignsIn(4),
    requestVoteFromS2('S3', 7),
    until(
      [{ node: 'S1', field: 'currentTerm', is: 7 }],
      "S2 must adopt term 7 from a RequestVote, and S1 must adopt it from S2's reply",
      raftRules.terms,
    ),
  ],
};

const replyThenNewLeader = (replyDescription: string, before: readonly ScriptStep[]): Scenario => ({
  ...clusterInTerm(threeServers, 1),
  name: `a candidate with a slow disk gets ${replyDescription}, and then hears from the leader of a higher term`,
  situations: [
    inOrder(
      'S1 got the reply as a candidate, before term 4',
      { what: 'held', from: 'S2', to: 'S1' },
      { node: 'S1', event: { kind: 'reply', from: 'S2' }, before: { role: 'candidate' } },
      { node: 'S1', event: { message: { term: 4 } } },
    ),
  ],
  script: [
    connect(['S1', 'S2']),
    wait(300),
    ...s1CampaignsIn(2),
    { do: 'hold', from: 'S2', to: 'S1' },
    ...before,
    wait(30),
    ...overtakenByTerm('S1', 'S3', 4),
  ],
});

/** With PreVote, no election begins in `evenSplit`. Here the partition waits for one. */
const splitDuringElection: Scenario = {
  ...clusterInTerm(fiveServers.slice(0, 4), 1),
  name: 'a partition splits four servers into two halves just as S1 requests their votes',
  situations: [
    inOrder(
      "S1 got S2's vote",
      { node: 'S2', after: { votedFor: 'S1' } },
      { node: 'S1', event: { reply: { voteGranted: true } } },
    ),
  ],
  script: [
    wait(300),
    ...s1CampaignsIn(2),
    connect(['S1', 'S2'], ['S3', 'S4']),
    wait(60),
    expect(
      [{ node: 'S1', field: 'leaderId', is: null }],
      'S1 must know of no leader: two votes of four are not a majority',
      raftRules.votesCounted,
    ),
  ],
};

test('never elects two leaders in the same term', async () => {
  for (const scenario of [duplicatedVotes, evenSplit, staleVotes, requestToLoser, requestToLeader]) {
    await simulate({ scenario, checkers: ['ES', 'ONE-VOTE'], seeds: 5 });
  }
  for (const scenario of [
    repliesFromOtherTerms,
    replyThenNewLeader('a vote', []),
    replyThenNewLeader('a rejection with term 3', [requestVoteFromS2('S3', 3)]),
  ]) {
    await simulate({ scenario, checkers: ['ES', 'ONE-VOTE'], seeds: 2 });
  }
  await simulate({ scenario: splitDuringElection, checkers: ['ES', 'ONE-VOTE'], seeds: 1 });
});

/**
 * Builds a scenario in which S2 gets a vote request and crashes after `afterEffects` more effects. A second candidate
 * then requests its vote.
 */
function crashWhileVoting(afterEffects: number): Scenario {
  return {
    ...clusterInTerm(threeServers, 1),
    name: `S2 gets S1's RequestVote and crashes after ${afterEffects} effects (such as writes or sends)`,
    script: [
      connect(['S1', 'S2']),
      { do: 'crash', node: 'S2', afterEffects },
      timeout('S1'),
      wait(60),
      note('S2 is back, and hears S3 alone, which stands for election'),
      connect(['S2', 'S3']),
      crash('S2'),
      restart('S2'),
      timeout('S3'),
      wait(60),
      timeout('S3'),
      wait(60),
      timeout('S3'),
      untilLeader('S3'),
    ],
  };
}

const requestsWhileWriting: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: "two candidates request S2's vote while its disk is slow",
  situations: [
    inOrder("a RequestVote arrived during S2's write", {
      node: 'S2',
      event: { message: { type: 'RequestVote' } },
      isWriting: true,
    }),
  ],
  script: [slowDisk('S2', 60), connect(['S1', 'S2'], ['S2', 'S3']), timeout('S1'), timeout('S3'), wait(400)],
};

const ownVoteNotPersisted: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: 'a candidate crashes before its own vote is on its disk',
  situations: [inOrder('S1 crashed during its write', { node: 'S1', kind: 'crash', isWriting: true })],
  script: [
    note("S1's disk is slow; S1 stands for election, and hears S2"),
    slowDisk('S1', 2000),
    connect(['S1', 'S2']),
    timeout('S1'),
    wait(60),
    crash('S1'),
    slowDisk('S1', 0),
    note('S1 is back, and hears S3, which stands for election in the same term'),
    connect(['S1', 'S3']),
    restart('S1'),
    timeout('S3'),
    wait(60),
  ],
};

const winnerCrashes: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: 'the winner of an election crashes, and another candidate of that term asks for its vote',
  situations: [
    inOrder(
      'S1 got the RequestVote after its crash',
      { node: 'S1', kind: 'crash' },
      { node: 'S1', event: { from: 'S3', message: { type: 'RequestVote' } } },
    ),
  ],
  script: [
    connect(['S1', 'S2']),
    timeout('S1'),
    untilLeader('S1'),
    crash('S1'),
    note('S1 is back, and hears S3, which stands for election in the term that S1 has won'),
    connect(['S1', 'S3']),
    restart('S1'),
    timeout('S3'),
    wait(60),
  ],
};

const higherTermWhileWriting: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: 'a higher term begins while a candidate writes its own vote to disk',
  situations: [
    inOrder("S3's RequestVote arrived during S1's write", {
      node: 'S1',
      event: { from: 'S3', message: { type: 'RequestVote' } },
      isWriting: true,
    }),
  ],
  // S2 and S3 have already voted in term 2. If S1 could win that term, S3 might never campaign in term 3.
  start: {
    S1: { currentTerm: 1, log: logOf(1) },
    S2: { currentTerm: 2, votedFor: 'S2', log: logOf(1) },
    S3: { currentTerm: 2, votedFor: 'S3', log: logOf(1) },
  },
  script: [
    note("S1's disk is slow; S1 stands for election in term 2, and then S3 asks it in term 3"),
    slowDisk('S1', 60),
    connect(['S1', 'S2'], ['S1', 'S3']),
    timeout('S1'),
    timeout('S3'),
    until([{ node: 'S1', field: 'votedFor', is: 'S3' }], 'S1 must vote for S3 in term 3'),
    wait(200),
    expect(
      [{ node: 'S2', field: 'currentTerm', atMost: 2 }],
      'S2 must stay in term 2: it can hear only S1, and S1 may request votes only for term 2',
      raftRules.oneVote,
    ),
  ],
};

function requestVoteFromS2(candidateId: NodeId, term: Term): ScriptStep {
  const message: RequestVote = { type: 'RequestVote', term, candidateId, lastLogIndex: 1, lastLogTerm: 1 };
  return { do: 'inject', from: candidateId, to: 'S2', message };
}

/**
 * S2 gets vote requests for terms 2 and 3. Catches code that awaits the write of term 2 and then grants that vote,
 * although currentTerm is now 3.
 */
const requestsInTwoTerms: Scenario = {
  ...clusterInTerm(threeServers, 1),
  name: 'S2 gets a RequestVote for term 3 while its disk write for term 2 is pending',
  situations: [
    inOrder("S3's RequestVote arrived during S2's write", {
      node: 'S2',
      event: { from: 'S3', message: { type: 'RequestVote' } },
      isWriting: true,
    }),
  ],
  script: [
    connect(['S2']),
    // With leader stickiness, a server may reject all vote requests just after startup.
    wait(300),
    slowDisk('S2', 60),
    requestVoteFromS2('S1', 2),
    wait(20),
    requestVoteFromS2('S3', 3),
    until(
      [{ node: 'S2', field: 'votedFor', is: 'S3' }],
      'S2 must vote for S3, the only candidate in term 3, whose log is up-to-date',
      raftRules.oneVote,
    ),
  ],
};

/**
 * Catches code that awaits between comparing the logs and adopting the candidate's term, and acknowledges a new entry
 * during that await.
 */
const entryDuringVote: Scenario = {
  ...clusterInTerm(threeServers, 1),
  network: { delayMsMax: 2 },
  name: 'S2 has a slow disk; it gets a RequestVote, and a new entry right after that',
  situations: [
    inOrder(
      'the entry arrived during the write for the RequestVote',
      { node: 'S2', event: { from: 'S3', message: { type: 'RequestVote' } } },
      { node: 'S2', event: { from: 'S1', message: { entries: { length: 1 } } }, isWriting: true },
    ),
  ],
  script: [
    timeout('S1'),
    untilLeader('S1'),
    wait(100),
    connect(['S2', 'S3']),
    wait(200),
    slowDisk('S2', 20),
    timeout('S3'),
    wait(12),
    connect(['S1', 'S2'], ['S2', 'S3']),
    ask('S1', put('x')),
    wait(300),
  ],
};

test('keeps its vote through crashes and slow disk writes', async () => {
  const checkers = ['DUR', 'ES', 'ONE-VOTE'] as const;
  await simulate({ scenario: requestsWhileWriting, checkers, seeds: 5 });
  for (const scenario of [ownVoteNotPersisted, winnerCrashes]) await simulate({ scenario, checkers, seeds: 3 });
  for (const afterEffects of [0, 1, 2, 3, 4])
    await simulate({ scenario: crashWhileVoting(afterEffects), checkers, seeds: 3 });
  // ONE-VOTE is omitted so that a failure is reported with the script's own message.
  await simulate({ scenario: higherTermWhileWriting, checkers: ['DUR', 'ES'], seeds: 3 });
  await simulate({ scenario: requestsInTwoTerms, checkers: ['DUR', 'ES'], seeds: 1 });
  await simulate({ scenario: entryDuringVote, checkers: ['LC'], seeds: 3 });
});

/**
 * One election attempt by S3, which takes less time than any election timeout. S2 receives commands throughout, so its
 * log grows if it ever becomes the leader.
 */
const s3CampaignsAgain: readonly ScriptStep[] = [
  timeout('S3'),
  ...[1, 2, 3, 4].flatMap((): ScriptStep[] => [wait(30), ask('S2', put('x'))]),
];

test('does not reset the election timer when it rejects a vote request', async () => {
  await simulate({
    scenario: {
      name: "S1 is down; S3's log is too short to win, but S3 keeps requesting S2's vote",
      servers: 3,
      start: {
        S1: { currentTerm: 2, log: logOf(1, 2) },
        S2: { currentTerm: 2, log: logOf(1, 2) },
        S3: { currentTerm: 1, log: logOf(1) },
      },
      script: [
        crash('S1'),
        ...Array.from({ length: 40 }, () => s3CampaignsAgain).flat(),
        expect(
          [{ node: 'S2', field: 'log.length', atLeast: 3 }],
          'S2 must win an election and append a command, even while S3 keeps requesting its vote',
          raftRules.electionTimer,
        ),
      ],
    },
    checkers: ['ES', 'LC'],
    seeds: 3,
  });
  await checkTimers(([_grant, ...rejections]) => rejections);
  if (await usesPreVote()) await simulateAll({ scenarios: preVoteTimerScenarios, checkers: ['ES'], seeds: 1 });
});

/**
 * Builds a scenario in which S2 votes for S3 before S2's first election timeout (150 to 300 ms). S2 must then wait at
 * least 150 ms before it campaigns.
 */
const votesAndWaits = (name: string, termOfS2: Term, requestFromS3: ScriptStep): Scenario => ({
  name,
  servers: 3,
  start: Object.fromEntries(threeServers.map((id) => [id, { currentTerm: id === 'S2' ? termOfS2 : 1, log: logOf(1) }])),
  script: [
    crash('S1'),
    wait(100),
    requestFromS3,
    until([{ node: 'S2', field: 'votedFor', is: 'S3' }], 'S2 must vote for S3, whose log is up-to-date'),
    connect(['S2'], ['S3']),
    wait(145),
    expect(
      [{ node: 'S2', field: 'votedFor', is: 'S3' }],
      'S2 must not start an election within 150 ms of its vote for S3, because granting a vote resets the election timer',
      raftRules.electionTimer,
    ),
  ],
});

/**
 * The script injects this request, because with PreVote S3 would never request a vote in a term that S2 has already
 * reached.
 */
const requestInTerm2: RequestVote = {
  type: 'RequestVote',
  term: 2,
  candidateId: 'S3',
  lastLogIndex: 1,
  lastLogTerm: 1,
};

test('resets the election timer when it grants a vote', async () => {
  await simulateAll({
    scenarios: [
      votesAndWaits("S1 is down; S3 requests S2's vote, and then S2 gets no more messages", 1, timeout('S3')),
      votesAndWaits("S1 is down; S3 requests S2's vote in S2's current term", 2, {
        do: 'inject',
        from: 'S3',
        to: 'S2',
        message: requestInTerm2,
      }),
    ],
    checkers: ['ES', 'ONE-VOTE'],
    seeds: 8,
  });
});

test('recovers from crashes and repeated partitions without data loss', async () => {
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes and flapping partitions',
      servers: 5,
      network: { loss: 0.05, duplication: 0.1, late: 0.1 },
      faults: {
        kinds: ['crash', 'flapping', 'split', 'isolate', 'one-way', 'bridge', 'pause', 'slow-disk'],
        episodes: 6,
        forMs: 3000,
      },
      workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
      settleWithinMs: 10_000,
    },
    checkers: ['DUR', 'ONE-VOTE', 'ES', 'LC', 'SMS'],
    seeds: 7,
  });
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'DUR', 'ONE-VOTE', 'ES', 'LC', 'SMS'],
    seeds: 8,
  });
  await simulate(
    simulationOf(space, { servers: 2, faults: ['reboot', 'election'], levels: ['diverged logs', 'slow disks'] }),
  );
  await checkTimers((all) => all.slice(0, 1));
  await sample(electionCalls, 25);
  await simulateAll(idleRuns(space));
  await simulateAll(outlastingRuns(space));
  await simulateAll(sizedRuns(sizes));
});
