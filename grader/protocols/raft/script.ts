import type { Scenario, ScriptStep } from '../../harness/cluster/scenario.ts';
import type { Stale } from '../../harness/explore/model.ts';
import {
  connect,
  crash,
  expect,
  note,
  release,
  restart,
  slowDisk,
  timeout,
  wait,
} from '../../harness/suite/scenarios/script.ts';
import type { AppendEntries, RequestVote } from './messages.ts';
import { raftRules } from './rules.ts';
import type { LogEntry, Term } from './state.ts';

/** Builds a log from its entries' terms. The same index and term always give the same command. */
export function logOf(...terms: readonly Term[]): LogEntry[] {
  return terms.map((term, i) => ({ term, command: { op: 'put', key: `k${i + 1}`, value: `term ${term}` } }));
}

/** The logs of Raft Fig. 7: the new leader of term 8, and followers (a) to (f). */
export const figure7 = {
  leader: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6),
  a: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6),
  b: logOf(1, 1, 1, 4),
  c: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6),
  d: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7),
  e: logOf(1, 1, 1, 4, 4, 4, 4),
  f: logOf(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3),
} as const;

/** Fields that only a leader or a candidate reads. In other roles they hold stale values. */
export const staleFields: readonly Stale[] = [
  { fields: ['nextIndex', 'matchIndex'], unless: { field: 'role', is: 'leader' } },
  { fields: ['votesGranted'], unless: { field: 'role', is: 'candidate' } },
];

type Until = Extract<ScriptStep, { do: 'until' }>;

/** A client's request to put a key. */
export const put = (key: string): object => ({ command: { op: 'put', key, value: key } });

/**
 * Returns builders for test-scenario steps that wait for conditions. Each fails with the message `otherwise` after
 * `withinMs`.
 */
export function stepsWithin(withinMs: number) {
  const until = (all: Until['all'], otherwise: string, rule: Until['rule'] = raftRules.progress): ScriptStep => ({
    do: 'until',
    all,
    withinMs,
    otherwise,
    rule,
  });

  const inTerm = (node: string, term: number) => ({ node, field: 'currentTerm', is: term });

  /** Waits until `node` leads `term`. */
  const untilElected = (node: string, term: number): ScriptStep =>
    until(
      [{ node, field: 'role', is: 'leader' }, inTerm(node, term)],
      `${node} must win the election for term ${term}`,
    );

  /** Waits until `node` reaches `term - 1`, fires its election timer, and waits until it wins `term`. */
  const elect = (node: string, term: number): readonly ScriptStep[] => [
    until([inTerm(node, term - 1)], `${node} must be in term ${term - 1} before its next election`),
    timeout(node, 'election'),
    untilElected(node, term),
  ];

  /**
   * Waits until `node` adopts `term` from a reply, then restarts it to check that it persisted the term with no vote.
   */
  const keepsTermOfAnswer = (node: string, term: number): readonly ScriptStep[] => [
    until([inTerm(node, term)], `${node} must adopt the higher term from a reply`, raftRules.terms),
    wait(60),
    connect([node]),
    crash(node),
    restart(node),
    expect(
      [inTerm(node, term), { node, field: 'votedFor', is: null }],
      `${node} must clear votedFor when it adopts term ${term}, and both changes must survive a restart`,
      raftRules.terms,
    ),
  ];

  return { until, untilElected, elect, keepsTermOfAnswer };
}

/**
 * Tests for stale checks after an awaited write, in a cluster of three. Slows the disk of `node` and releases the held
 * messages, then delivers a RequestVote and an AppendEntries of the later `term`, so that waiting handlers resume in
 * that term. Finally the third server requests a vote in the same term, which `ONE-VOTE` checks.
 */
export function overtakenByTerm(node: string, leaderId: string, term: number): readonly ScriptStep[] {
  const message: AppendEntries = {
    type: 'AppendEntries',
    term,
    leaderId,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
  };
  const injectVoteRequest = (candidateId: string): ScriptStep => {
    const request: RequestVote = { type: 'RequestVote', term, candidateId, lastLogIndex: 100, lastLogTerm: term - 1 };
    return { do: 'inject', from: candidateId, to: node, message: request };
  };
  const expectField = (field: string, is: unknown, otherwise: string): ScriptStep =>
    expect([{ node, field, is }], otherwise, raftRules.terms);
  return [
    note(`the disk of ${node} is slow; what was held back arrives, and right after it ${leaderId} wins term ${term}`),
    slowDisk(node, 100),
    release,
    wait(15),
    connect([node]),
    injectVoteRequest(leaderId),
    { do: 'inject', from: leaderId, to: node, message },
    wait(500),
    expectField(
      'currentTerm',
      term,
      `${node} must adopt term ${term} from ${leaderId}'s messages, and stay in that term`,
    ),
    expectField('role', 'follower', `${node} must be a follower while ${leaderId} leads term ${term}`),
    ...['S1', 'S2', 'S3'].filter((id) => id !== node && id !== leaderId).map(injectVoteRequest),
    wait(500),
  ];
}

/** Scenario settings in which every server starts with entry 1 of term 1, and only the script fires election timers. */
export function allHoldEntry1(servers: readonly string[]): Omit<Scenario, 'name' | 'script'> {
  return {
    servers: servers.length,
    manualTimers: ['election'],
    start: Object.fromEntries(servers.map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
  };
}

/**
 * Initial states consistent with Raft Fig. 7: (f) led terms 2 and 3, and (d), which is S5, won term 7 with the votes of
 * S1, (a) and (b).
 */
export const figure7Start: NonNullable<Scenario['start']> = {
  S1: { currentTerm: 7, votedFor: 'S5', log: figure7.leader },
  S2: { currentTerm: 7, votedFor: 'S5', log: figure7.a },
  S3: { currentTerm: 7, votedFor: 'S5', log: figure7.b },
  S4: { currentTerm: 6, log: figure7.c },
  S5: { currentTerm: 7, votedFor: 'S5', log: figure7.d },
  S6: { currentTerm: 4, log: figure7.e },
  S7: { currentTerm: 3, log: figure7.f },
};

/** The ids of followers (a) to (f) in Fig. 7. */
export const figure7Peers: readonly string[] = ['S2', 'S3', 'S4', 'S5', 'S6', 'S7'];
