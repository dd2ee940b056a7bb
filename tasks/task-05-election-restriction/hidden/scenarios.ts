import { allHoldEntry1, inOrder, logOf, put, raftRules } from '#harness/suite';
import { ask, connect, crash, expect, note, restart, say, slowDisk, stepsWithin, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId, RequestVote, Term } from '#tasks/task-05-election-restriction';

export const { until } = stepsWithin(1500);

export const fiveServers: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5'];
export const threeServers = fiveServers.slice(0, 3);

/** Waits until `node` is the leader, in whichever term. */
export const untilLeader = (node: NodeId): ScriptStep =>
  until([{ node, field: 'role', is: 'leader' }], `${node} must win an election once it can reach a majority`);

/** Starts all servers in `term`, each with `entries` entries of that term. Only the script fires election timers. */
export function clusterInTerm(servers: readonly NodeId[], term: Term, entries = 1): Omit<Scenario, 'name' | 'script'> {
  const log = logOf(...Array<Term>(entries).fill(term));
  return {
    servers: servers.length,
    manualTimers: ['election'],
    start: Object.fromEntries(servers.map((id) => [id, { currentTerm: term, log }])),
  };
}

/** Elects S1 and requires one command to commit on every server. */
export const electS1AndCommit = (servers: readonly NodeId[], index: number): readonly ScriptStep[] => [
  timeout('S1', 'election'),
  untilLeader('S1'),
  ask('S1', put('x')),
  until(
    servers.map((node) => ({ node, field: 'commitIndex', is: index })),
    'S1 must stay the leader and commit its command on every server',
  ),
];

/**
 * Fires S1's election timer and waits until S1 is in `term`. With PreVote, the term rises only after a peer replies.
 */
export const s1CampaignsIn = (term: Term): readonly ScriptStep[] => [
  timeout('S1', 'election'),
  until(
    [{ node: 'S1', field: 'currentTerm', is: term }],
    `S1 must start an election in term ${term} when its timer fires`,
  ),
];

/**
 * One election attempt by S3, which takes less time than any election timeout. S2 receives commands throughout, so its
 * log grows if it ever becomes the leader.
 */
export const s3CampaignsAgain: readonly ScriptStep[] = [
  timeout('S3', 'election'),
  ...[1, 2, 3, 4].flatMap((): ScriptStep[] => [wait(30), ask('S2', put('x'))]),
];

/** Sends S2 the RequestVote of a candidate that has only entry 1. */
export function requestVoteFromS2(candidateId: NodeId, term: Term): readonly ScriptStep[] {
  const message: RequestVote = { type: 'RequestVote', term, candidateId, lastLogIndex: 1, lastLogTerm: 1 };
  return say(candidateId, ['S2'], message);
}

/**
 * Builds a scenario in which S2 gets a vote request and crashes after `afterEffects` more effects. A second candidate
 * then requests its vote.
 */
export function crashWhileVoting(afterEffects: number): Scenario {
  return {
    ...allHoldEntry1(threeServers),
    name: `S2 gets S1's RequestVote and crashes after ${afterEffects} effects (such as writes or sends)`,
    script: [
      connect(['S1', 'S2']),
      { do: 'crash', node: 'S2', afterEffects },
      timeout('S1', 'election'),
      wait(60),
      note('S2 is back, and hears S3 alone, which stands for election'),
      connect(['S2', 'S3']),
      crash('S2'),
      restart('S2'),
      timeout('S3', 'election'),
      wait(60),
      timeout('S3', 'election'),
      wait(60),
      timeout('S3', 'election'),
      untilLeader('S3'),
    ],
  };
}

/**
 * Builds a scenario in which S2 votes for S3 before S2's first election timeout (150 to 300 ms). S2 must then wait at
 * least 150 ms before it campaigns.
 */
export const votesAndWaits = (name: string, termOfS2: Term, requestFromS3: readonly ScriptStep[]): Scenario => ({
  name,
  servers: 3,
  start: Object.fromEntries(threeServers.map((id) => [id, { currentTerm: id === 'S2' ? termOfS2 : 1, log: logOf(1) }])),
  script: [
    crash('S1'),
    wait(100),
    ...requestFromS3,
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

/** S1 crashes while it writes its own vote. After its restart, S3 asks it for a vote in the same term. */
export const ownVoteNotPersisted: Scenario = {
  ...allHoldEntry1(threeServers),
  name: 'a candidate crashes before its own vote is on its disk',
  situations: [inOrder('S1 crashed during its write', { node: 'S1', kind: 'crash', isWriting: true })],
  script: [
    note("S1's disk is slow; S1 stands for election, and hears S2"),
    slowDisk('S1', 2000),
    connect(['S1', 'S2']),
    timeout('S1', 'election'),
    wait(60),
    crash('S1'),
    slowDisk('S1', 0),
    note('S1 is back, and hears S3, which stands for election in the same term'),
    connect(['S1', 'S3']),
    restart('S1'),
    timeout('S3', 'election'),
    wait(60),
  ],
};
