import {
  allHoldEntry1,
  ask,
  connect,
  crash,
  figure7Peers,
  figure7Start,
  idleRuns,
  inOrder,
  logOf,
  note,
  outlastingRuns,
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
  timeout,
  wait,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
} from '#harness/suite';
import type { AppendEntries } from '#tasks/task-02-log-matching';
import { receiverCalls, space } from './fuzz.ts';
import { crashAfterEachWrite } from './last-writes.ts';
import { sizes } from './sizes.ts';

const { until, elect } = stepsWithin(1500);

type Until = Extract<ScriptStep, { do: 'until' }>;

function expect(all: Until['all'], otherwise: string, rule: Until['rule']): ScriptStep {
  return { do: 'expect', all, otherwise, rule };
}

const threeServers = allHoldEntry1(['S1', 'S2', 'S3']);

test('repairs a log with missing, extra or conflicting entries', () =>
  simulate({
    scenario: {
      name: 'S1 leads term 8; S2 to S7 have the logs (a) to (f) of Raft Fig. 7',
      servers: 7,
      manualTimers: ['election'],
      start: figure7Start,
      script: [
        ...elect('S1', 8),
        until(
          figure7Peers.map((node) => ({ node: 'S1', field: `matchIndex.${node}`, is: 10 })),
          "every follower must confirm the leader's ten entries",
        ),
        expect(
          [
            { node: 'S4', field: 'log.length', is: 11 },
            { node: 'S5', field: 'log.length', is: 12 },
          ],
          'S4 and S5 must keep their logs unchanged until the leader sends a conflicting entry',
          raftRules.conflicts,
        ),
        note('the first client command of term 8 becomes entry 11'),
        ask('S1', put('x')),
        until(
          figure7Peers.flatMap((node) => [
            { node, field: 'log.length', is: 11 },
            { node, field: 'log.10.term', is: 8 },
            { node, field: 'commitIndex', is: 11 },
          ]),
          "every follower must end with the leader's 11 entries, all committed",
        ),
      ],
    },
    checkers: ['LM', 'SMS', 'COMMIT-MONO', 'LC'],
    seeds: 3,
  }));

/** S2 receives a message with two entries before an earlier message with only one. */
const shorterMessageLast: Scenario = {
  ...threeServers,
  name: 'the shorter of two messages arrives last',
  situations: [
    inOrder(
      'S2 got entry 2 alone after entries 2 and 3',
      { node: 'S2', event: { message: { entries: { length: 2 } } } },
      { node: 'S2', event: { message: { prevLogIndex: 1, entries: { length: 1 } } } },
    ),
  ],
  script: [
    ...elect('S1', 2),
    wait(20),
    connect(['S1', 'S2']),
    note('what S1 sends to S2 is held back: entry 2, then entries 2 and 3'),
    { do: 'hold', from: 'S1', to: 'S2' },
    ask('S1', put('x')),
    wait(3),
    ask('S1', put('y')),
    wait(3),
    note('it arrives, the newest message first'),
    { do: 'release', order: 'newest-first' },
    until([{ node: 'S1', field: 'commitIndex', is: 3 }], 'S2 must confirm entry 3, so that S1 can commit it'),
    note('S1 crashes; of the two others, S2 has what was committed'),
    crash('S1'),
    connect(['S2', 'S3']),
    ...elect('S2', 3),
    wait(100),
  ],
};

/** A delayed message from the leader of term 2 arrives after entry 2 of term 3 has been committed. */
const staleLeaderLast: Scenario = {
  ...threeServers,
  name: 'a message from the old leader arrives after messages from the new leader',
  situations: [
    inOrder("S2 got S1's entry in term 3", {
      node: 'S2',
      event: { from: 'S1', message: { entries: { length: 1 } } },
      before: { currentTerm: 3 },
    }),
  ],
  script: [
    ...elect('S1', 2),
    wait(20),
    connect(['S1', 'S2']),
    note('S1 sends entry 2 of term 2 to S2, but it is held back'),
    { do: 'hold', from: 'S1', to: 'S2' },
    ask('S1', put('x')),
    // Waits for a heartbeat interval, because a correct leader may send entries only with heartbeats.
    wait(60),
    note('S3 wins term 3 with S2, and commits another entry 2'),
    connect(['S2', 'S3']),
    ...elect('S3', 3),
    ask('S3', put('y')),
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 }],
      "S3's followers must confirm entry 2 of term 3, so that S3 can commit it",
    ),
    note('now the messages of S1 arrive'),
    connect(['S1', 'S2'], ['S2', 'S3']),
    release,
    wait(30),
    note('S3 crashes; S2, with entry 2 of term 3, starts an election in term 4'),
    crash('S3'),
    timeout('S2', 'election'),
    wait(60),
    timeout('S2', 'election'),
    until([{ node: 'S2', field: 'role', is: 'leader' }], 'S2 must win an election once S3 has crashed'),
    wait(60),
  ],
};

/** S3 gets a vote request after receiving entry 2 and before acknowledging it. */
const voteWhileWriting: Scenario = {
  ...threeServers,
  name: 'S3 receives a RequestVote while it writes entry 2 to disk',
  situations: [
    inOrder("the RequestVote arrived during S3's write", {
      node: 'S3',
      event: { message: { type: 'RequestVote' } },
      isWriting: true,
    }),
  ],
  script: [
    ...elect('S1', 2),
    wait(20),
    note('S1 sends entry 2 to S3, whose disk is slow'),
    connect(['S1', 'S3']),
    slowDisk('S3', 300),
    ask('S1', put('x')),
    wait(20),
    note('S2, without entry 2, starts an election in term 3; all that S1 hears from S3 is the confirmation'),
    {
      do: 'cut',
      links: [
        ['S1', 'S3'],
        ['S1', 'S2'],
        ['S2', 'S1'],
      ],
    },
    timeout('S2', 'election'),
    // The acknowledgement may already carry term 3, in which case S1 steps down without committing.
    wait(4000),
  ],
};

/**
 * S1's stale message waits in a queue at S2 while S2 adopts S3's term. Catches code that queues messages and doesn't
 * recheck the term when it dequeues them.
 */
const staleLeaderInQueue: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3', 'S4', 'S5']),
  name: 'while S2 writes to disk, messages arrive from the new leader and then from the old leader',
  situations: [
    inOrder(
      "both leaders' messages arrived during S2's write",
      { node: 'S2', event: { from: 'S3', kind: 'message' }, isWriting: true },
      { node: 'S2', event: { from: 'S1', kind: 'message' }, isWriting: true },
    ),
  ],
  script: [
    ...elect('S1', 2),
    wait(20),
    connect(['S1', 'S2']),
    note('S1 sends entry 2 of term 2 to S2, whose disk is slow; what S1 sends from now on is held back'),
    slowDisk('S2', 500),
    ask('S1', put('x')),
    wait(15),
    { do: 'hold', from: 'S1', to: 'S2' },
    wait(60),
    note('S3 wins term 3 with S4 and S5, and sends another entry 2 to S2 and S4'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    ...elect('S3', 3),
    { do: 'hold', from: 'S3', to: 'S2' },
    connect(['S1', 'S2'], ['S2', 'S3'], ['S3', 'S4']),
    ask('S3', put('y')),
    wait(60),
    note('S2 is still writing when all of that arrives, the oldest message last'),
    { do: 'release', order: 'newest-first' },
    slowDisk('S2', 0),
    { do: 'cut', links: ['S1', 'S2', 'S5'].map((to) => ['S3', to] as const) },
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 }],
      "S3's followers must confirm entry 2 of term 3, so that S3 can commit it",
    ),
    wait(30),
    note('S3 and S4 crash; of the others, S2 has what was committed'),
    crash('S3'),
    crash('S4'),
    connect(['S1', 'S2', 'S5']),
    ...elect('S2', 4),
    wait(60),
  ],
};

/**
 * Messages from the leaders of terms 2 and 3 reach S2 together. Catches code that awaits the write of term 2 and then
 * appends that leader's entries, although currentTerm is now 3.
 */
const twoTermsAtOnce: Scenario = {
  ...allHoldEntry1(['S1', 'S2', 'S3', 'S4', 'S5']),
  name: 'S2 receives entry 2 from the leaders of terms 2 and 3 at the same time',
  situations: [
    inOrder(
      "S3's entry arrived during the write for S1's",
      { node: 'S2', event: { from: 'S1', message: { entries: { length: 1 } } } },
      { node: 'S2', event: { from: 'S3', message: { entries: { length: 1 } } }, isWriting: true },
    ),
  ],
  script: [
    connect(['S1', 'S3', 'S4', 'S5']),
    ...elect('S1', 2),
    wait(20),
    note('S1 sends entry 2 of term 2 to S2 alone, and it is held back'),
    connect(['S3', 'S4', 'S5']),
    ask('S1', put('x')),
    wait(20),
    { do: 'hold', from: 'S1', to: 'S2' },
    connect(['S1', 'S2']),
    wait(60),
    note('S3 wins term 3 with S4 and S5; its heartbeat to S2 is held back, and so is its own entry 2'),
    connect(['S3', 'S4', 'S5']),
    ...elect('S3', 3),
    wait(20),
    { do: 'hold', from: 'S3', to: 'S2' },
    connect(['S2', 'S3'], ['S3', 'S4']),
    wait(60),
    ask('S3', put('y')),
    wait(60),
    note('all of that arrives, the oldest message first'),
    connect(['S1', 'S2'], ['S2', 'S3'], ['S3', 'S4']),
    release,
    until(
      [{ node: 'S3', field: 'commitIndex', is: 2 }],
      "S3's followers must confirm entry 2 of term 3, so that S3 can commit it",
    ),
    note('S3 and S4 crash; of the others, S2 has what was committed'),
    crash('S3'),
    crash('S4'),
    connect(['S1', 'S2', 'S5']),
    ...elect('S2', 4),
    wait(60),
  ],
};

function injectEntry(leaderId: string, term: number, prevLogIndex: number, prevLogTerm: number): ScriptStep {
  const entries = logOf(...Array<number>(prevLogIndex + 1).fill(term)).slice(-1);
  const message: AppendEntries = {
    type: 'AppendEntries',
    term,
    leaderId,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: 0,
  };
  return { do: 'inject', from: leaderId, to: 'S2', message };
}

/**
 * Catches code that awaits between the consistency check and the append. During that await, another message replaces
 * the entry that passed the check.
 */
const checkedEntryReplaced: Scenario = {
  name: "the leader of term 3 replaces S2's entry 2; at the same time, the leader of term 4 appends after the old entry 2",
  servers: 5,
  manualTimers: ['election'],
  start: {
    S1: { currentTerm: 4, log: logOf(1, 2, 4) },
    S2: { currentTerm: 2, log: logOf(1, 2) },
    S3: { currentTerm: 3, log: logOf(1, 3) },
    S4: { currentTerm: 4, log: logOf(1) },
    S5: { currentTerm: 4, log: logOf(1) },
  },
  script: [injectEntry('S3', 3, 1, 1), injectEntry('S1', 4, 2, 2), wait(100)],
};

test('keeps committed entries when messages arrive late', async () => {
  const checkers = ['LM', 'LC', 'SMS', 'COMMIT-MONO'] as const;
  await simulate({ scenario: voteWhileWriting, checkers, seeds: 3 });
  await simulate({ scenario: shorterMessageLast, checkers, seeds: 5 });
  await simulate({ scenario: staleLeaderLast, checkers, seeds: 5 });
  await simulate({ scenario: staleLeaderInQueue, checkers, seeds: 3 });
  await simulate({ scenario: twoTermsAtOnce, checkers, seeds: 3 });
  await simulate({ scenario: checkedEntryReplaced, checkers, seeds: 1 });
});

/** A leader may probe for the last matching index without sending entries (thesis §3.5). */
const probeOfEntry1: AppendEntries = {
  type: 'AppendEntries',
  term: 4,
  leaderId: 'S1',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [],
  leaderCommit: 4,
};

test("commits only entries that are known to match the leader's", () =>
  simulate({
    scenario: {
      name: 'a heartbeat verifies only entry 1, and S3 has conflicting entries after it',
      servers: 3,
      manualTimers: ['election'],
      start: {
        S1: { currentTerm: 3, log: logOf(1, 3, 3) },
        S2: { currentTerm: 3, log: logOf(1, 3, 3) },
        S3: { currentTerm: 2, log: logOf(1, 2, 2) },
      },
      script: [
        connect(['S1', 'S2']),
        ...elect('S1', 4),
        ask('S1', put('x')),
        until([{ node: 'S1', field: 'commitIndex', is: 4 }], 'S2 must confirm entry 4, so that S1 can commit it'),
        note('S1 has committed four entries; it looks for the place where the log of S3 agrees, and tries entry 1'),
        { do: 'inject', from: 'S1', to: 'S3', message: probeOfEntry1 },
        wait(20),
        connect(['S1', 'S2', 'S3']),
        until(
          [
            { node: 'S3', field: 'log.length', is: 4 },
            { node: 'S3', field: 'commitIndex', is: 4 },
          ],
          "S3 must store and commit S1's four entries once it can hear S1",
        ),
      ],
    },
    checkers: ['LM', 'SMS', 'COMMIT-MONO', 'LC'],
    seeds: 5,
  }));

/**
 * currentTerm, votedFor and role must change together. This needs a cluster, because unit tests can't see the role
 * during a write or the data on disk.
 */
const deposedByHeartbeat: Scenario = {
  ...threeServers,
  name: 'a heartbeat of term 3 reaches the leader of term 2, which then crashes',
  script: [
    ...elect('S1', 2),
    wait(20),
    connect(['S2', 'S3']),
    ...elect('S2', 3),
    wait(20),
    note('S1 hears the others again, but they do not hear it'),
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S1', 'S3'],
      ],
    },
    until([{ node: 'S1', field: 'currentTerm', is: 3 }], 'S1 must adopt the term of the new leader', raftRules.terms),
    expect(
      [{ node: 'S1', field: 'role', is: 'follower' }],
      'S1 must become a follower when it adopts term 3',
      raftRules.terms,
    ),
    wait(100),
    crash('S1'),
    restart('S1'),
    expect(
      [{ node: 'S1', field: 'votedFor', is: null }],
      'S1 must clear votedFor when it adopts term 3, and that change must survive a restart',
      raftRules.beforeResponding,
    ),
  ],
};

/**
 * Builds a scenario in which S2 crashes after `afterEffects` more effects. S1 then commits an entry, which must survive
 * when S1 crashes.
 */
function crashWhileConfirming(afterEffects: number): Scenario {
  return {
    ...threeServers,
    name: `S2 receives entry 2 and crashes after ${afterEffects} effects (such as writes or sends)`,
    script: [
      ...elect('S1', 2),
      wait(25),
      connect(['S1', 'S2']),
      { do: 'crash', node: 'S2', afterEffects },
      ask('S1', put('x')),
      wait(100),
      restart('S2'),
      until(
        [{ node: 'S1', field: 'commitIndex', is: 2 }],
        'S2 must confirm entry 2 after its restart, so that S1 can commit it',
      ),
      note('S2 crashes once more, and S1 for good; S2 has what was committed'),
      crash('S2'),
      crash('S1'),
      restart('S2'),
      connect(['S2', 'S3']),
      ...elect('S2', 3),
      wait(60),
    ],
  };
}

/** S3 learns of term 2 only from a heartbeat, acknowledges it, and crashes. */
const crashAfterHeartbeat: Scenario = {
  ...threeServers,
  name: 'S3 crashes after it has confirmed a heartbeat with a higher term',
  script: [
    connect(['S1', 'S2']),
    ...elect('S1', 2),
    connect(['S1', 'S2', 'S3']),
    until([{ node: 'S1', field: 'matchIndex.S3', is: 1 }], 'S3 must confirm a heartbeat that matches its log'),
    crash('S3'),
    restart('S3'),
    wait(1),
    expect(
      [{ node: 'S3', field: 'currentTerm', is: 2 }],
      'after it confirms a heartbeat of term 2, S3 must be in that term even if it restarts',
      raftRules.beforeResponding,
    ),
  ],
};

/** S3 votes in term 3 while its write for a heartbeat of term 2 is still pending. */
const higherTermWhileWriting: Scenario = {
  ...threeServers,
  name: 'S3 votes in term 3 while its disk write for a message from term 2 is pending',
  situations: [
    inOrder("the RequestVote arrived during S3's write", {
      node: 'S3',
      event: { from: 'S2', message: { type: 'RequestVote' } },
      isWriting: true,
    }),
  ],
  script: [
    connect(['S1', 'S2']),
    ...elect('S1', 2),
    note("S3's disk is slow; it hears of term 2, and soon of term 3"),
    slowDisk('S3', 300),
    connect(['S1', 'S3']),
    wait(80),
    connect(['S2', 'S3']),
    timeout('S2', 'election'),
    wait(1000),
    expect(
      [{ node: 'S3', field: 'currentTerm', atLeast: 3 }],
      "S3 must adopt term 3 from S2's RequestVote, and never return to a lower term",
      raftRules.terms,
    ),
  ],
};

test('keeps its term and acknowledged entries after a crash', async () => {
  const checkers = ['DUR', 'LC', 'SMS', 'LM'] as const;
  await simulate({ scenario: crashAfterHeartbeat, checkers, seeds: 3 });
  await simulate({ scenario: higherTermWhileWriting, checkers, seeds: 3 });
  for (const afterEffects of [0, 1, 2, 3])
    await simulate({ scenario: crashWhileConfirming(afterEffects), checkers, seeds: 3 });
  await simulate({ scenario: deposedByHeartbeat, checkers, seeds: 2 });
  await crashAfterEachWrite();
});

test('keeps logs consistent through crashes and partitions', async () => {
  await simulate({
    scenario: {
      name: 'five servers; lost, duplicated and delayed messages; crashes and partitions',
      servers: 5,
      network: { loss: 0.05, duplication: 0.1, late: 0.1 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'],
        episodes: 6,
        forMs: 3000,
      },
      workload: { everyMs: 60, command: (count) => put(`key ${count}`) },
      settleWithinMs: 10_000,
    },
    checkers: ['DUR', 'COMMIT-MONO', 'LM', 'LC', 'SMS'],
    seeds: 6,
  });
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'DUR', 'COMMIT-MONO', 'LM', 'ONE-VOTE', 'LC', 'SMS'],
    seeds: 5,
  });
  await simulate(
    simulationOf(space, { servers: 3, faults: ['reboot', 'isolate'], levels: ['diverged logs', 'repeated commands'] }),
  );
  await sample(receiverCalls, 50);
  await simulateAll(idleRuns(space));
  await simulateAll(outlastingRuns(space));
  await simulateAll(sizedRuns(sizes));
});
