import type { Scenario, ScriptStep } from '../../harness/cluster/scenario.ts';
import { figure7, logOf } from './data.ts';
import type { AppendEntries, RequestVote } from './messages.ts';
import { raftRules } from './rules.ts';
import { connect, crash, note, release, restart, wait } from '../../harness/suite/script.ts';

type Until = Extract<ScriptStep, { do: 'until' }>;

/** A client's request to put a key. */
export const put = (key: string): object => ({ command: { op: 'put', key, value: key } });

/** The steps that wait for something, all with the same patience. */
export function stepsWithin(withinMs: number) {
  const until = (all: Until['all'], otherwise: string, rule: Until['rule'] = raftRules.progress): ScriptStep => ({
    do: 'until',
    all,
    withinMs,
    otherwise,
    rule,
  });

  /** `node` has heard of the term before, and so leads no earlier one; then its election timer fires, and it wins `term`. */
  const elect = (node: string, term: number): readonly ScriptStep[] => {
    const inTerm = (number: number) => ({ node, field: 'currentTerm', is: number });
    return [
      until([inTerm(term - 1)], `${node} did not hear of term ${term - 1}`),
      { do: 'timeout', node, timer: 'election' },
      until([{ node, field: 'role', is: 'leader' }, inTerm(term)], `${node} did not win term ${term}`),
    ];
  };

  /** `node` learns of `term` by an answer, and has voted for nobody in it. That is on its disk, too, and outlives a crash. */
  const keepsTermOfAnswer = (node: string, term: number): readonly ScriptStep[] => [
    until(
      [{ node, field: 'currentTerm', is: term }],
      `${node} does not adopt the later term in an answer`,
      raftRules.terms,
    ),
    wait(60),
    connect([node]),
    crash(node),
    restart(node),
    {
      do: 'expect',
      all: [
        { node, field: 'currentTerm', is: term },
        { node, field: 'votedFor', is: null },
      ],
      otherwise: `${node} had not written term ${term} to disk, in which it has voted for nobody`,
      rule: raftRules.terms,
    },
  ];

  return { until, elect, keepsTermOfAnswer };
}

/**
 * What was held back reaches `node`, one of three, whose disk is slow. Then it is asked for its vote in `term`, which is later than all of that, and hears
 * that term's leader. A handler that waits for a write finds itself in that term, and must not act on what it has checked before. In the end the third
 * server asks for the same vote, which is for `ONE-VOTE` to watch.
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
  const asks = (candidateId: string): ScriptStep => {
    const request: RequestVote = { type: 'RequestVote', term, candidateId, lastLogIndex: 100, lastLogTerm: term - 1 };
    return { do: 'inject', from: candidateId, to: node, message: request };
  };
  const expect = (field: string, is: unknown, otherwise: string): ScriptStep => ({
    do: 'expect',
    all: [{ node, field, is }],
    otherwise,
    rule: raftRules.terms,
  });
  return [
    note(`the disk of ${node} is slow; what was held back arrives, and right after it ${leaderId} wins term ${term}`),
    { do: 'slow-disk', node, byMs: 100 },
    release,
    wait(15),
    connect([node]),
    asks(leaderId),
    { do: 'inject', from: leaderId, to: node, message },
    wait(500),
    expect('currentTerm', term, `${node} has heard of term ${term}, and did not stay in it`),
    expect('role', 'follower', `${node} is no follower in term ${term}, which ${leaderId} leads`),
    ...['S1', 'S2', 'S3'].filter((id) => id !== node && id !== leaderId).map(asks),
    wait(500),
  ];
}

/** So many servers hold entry 1 of term 1; elections happen when the script says so. */
export function allHoldEntry1(servers: readonly string[]): Omit<Scenario, 'name' | 'script'> {
  return {
    servers: servers.length,
    manualTimers: ['election'],
    start: Object.fromEntries(servers.map((id) => [id, { currentTerm: 1, log: logOf(1) }])),
  };
}

/** How Fig. 7 can have come about: f led terms 2 and 3, and d (S5) won term 7 by the votes of S1, a and b. */
export const figure7Start: NonNullable<Scenario['start']> = {
  S1: { currentTerm: 7, votedFor: 'S5', log: figure7.leader },
  S2: { currentTerm: 7, votedFor: 'S5', log: figure7.a },
  S3: { currentTerm: 7, votedFor: 'S5', log: figure7.b },
  S4: { currentTerm: 6, log: figure7.c },
  S5: { currentTerm: 7, votedFor: 'S5', log: figure7.d },
  S6: { currentTerm: 4, log: figure7.e },
  S7: { currentTerm: 3, log: figure7.f },
};

/** The servers that are (a) to (f). */
export const figure7Peers: readonly string[] = ['S2', 'S3', 'S4', 'S5', 'S6', 'S7'];
