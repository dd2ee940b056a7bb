import {
  asksFor,
  connect,
  crash,
  heal,
  hold,
  multiPaxosRules,
  noop,
  note,
  read,
  release,
  replicasWithin,
  restart,
  roundOf,
  simulate,
  simulateAll,
  stepsWithin,
  swap,
  test,
  wait,
  write,
  writesOvertaken,
  type Scenario,
  type ScriptStep,
  type Simulated,
} from '#harness/suite';
import type { Ballot, Command, NodeId, ReplicaState, Slot } from '#tasks/task-14-multi-paxos';

const { elect, executed, accepted } = replicasWithin(3000);
const { until } = stepsWithin(3000);

const checkers = [
  'BALLOT-UNIQUE',
  'SLOT-DUR',
  'SLOT-PROMISE-MONO',
  'SLOT-ONE-VALUE',
  'SLOT-P2C',
  'SLOT-AGREE',
  'SLOT-ORDER',
  'RESULT',
  'REPLICAS',
  'ANSWER',
] as const satisfies Simulated['checkers'];

const three: readonly NodeId[] = ['S1', 'S2', 'S3'];
const five: readonly NodeId[] = [...three, 'S4', 'S5'];

const timeout = (node: NodeId): ScriptStep => ({ do: 'timeout', node, timer: 'election' });
const follows = (node: NodeId, otherwise: string): ScriptStep =>
  until([{ node, field: 'role', is: 'follower' }], otherwise, multiPaxosRules.leadership);

/** All links are cut but these, which carry both ways. */
function onlyLinks(servers: readonly NodeId[], ...up: readonly (readonly [NodeId, NodeId])[]): ScriptStep {
  const isUp = (from: NodeId, to: NodeId): boolean =>
    up.some(([a, b]) => (a === from && b === to) || (a === to && b === from));
  return {
    do: 'cut',
    links: servers.flatMap((from) =>
      servers.filter((to) => to !== from && !isUp(from, to)).map((to) => [from, to] as const),
    ),
  };
}

/** Requests 1, 2, ... of client c1. */
const command = (seq: number): Command => write(`v${seq}`, 'c1', seq);
const asksForAll = (node: NodeId, from: number, to: number): readonly ScriptStep[] =>
  Array.from({ length: to - from + 1 }, (_, i) => asksFor(node, command(from + i)));

function scripted(name: string, script: readonly ScriptStep[], more: Partial<Scenario> = {}): Scenario {
  return {
    name,
    servers: 3,
    manualTimers: ['election'],
    script: [...script, { do: 'free-timers' }],
    settleWithinMs: 3000,
    mustAnswer: true,
    ...more,
  };
}

const playAll = (scenarios: readonly Scenario[], seeds = 3): Promise<void> =>
  simulateAll({ scenarios, checkers, seeds });

// What a dead leader has left open.

/**
 * S1 has had slots 1 to 3 executed by all, and what it proposed after that accepted by itself and S2, which are slots 4 to 6
 * unless it goes slot by slot; then it is gone, and `next` takes over.
 */
const threeOpen = (next: NodeId): Scenario =>
  scripted(`S1 dies when it and S2 have accepted what is in slot 4 and behind, and ${next} takes over`, [
    ...elect('S1'),
    ...asksForAll('S1', 1, 3),
    executed(three, 3),
    {
      do: 'cut',
      links: [
        ['S1', 'S3'],
        ['S3', 'S1'],
        ['S2', 'S3'],
        ['S3', 'S2'],
        ['S2', 'S1'],
      ],
    },
    ...asksForAll('S1', 4, 6),
    accepted(['S1', 'S2'], 4, command(4)),
    wait(30),
    crash('S1'),
    connect(['S2', 'S3']),
    ...elect(next),
    asksFor(next, write('new', 'c2')),
    executed(['S2', 'S3'], 5),
    heal,
    restart('S1'),
    executed(three, 5),
  ]);

type Held = Readonly<Record<Slot, Command>>;

/** What an acceptor's disk holds when everything was under one ballot. */
const disk = (promised: Ballot, votes: Held): Pick<ReplicaState, 'promised' | 'accepted'> => ({
  promised,
  accepted: Object.fromEntries(Object.entries(votes).map(([slot, v]) => [slot, { n: promised, v }])),
});

const old = roundOf(1, 'S1');

/** S1 is gone; S2 and S3 have accepted these slots under its ballot. */
const leftBy = (name: string, held: readonly [Held, Held], slots: number): readonly Scenario[] =>
  (['S2', 'S3'] as const).map((next) =>
    scripted(
      `${name}; S1 is gone, and ${next} takes over`,
      [
        crash('S1'),
        ...elect(next),
        asksFor(next, write('new', 'c2')),
        executed(['S2', 'S3'], slots + 1),
        restart('S1'),
        executed(three, slots + 1),
      ],
      { start: { S1: disk(old, { ...held[0], ...held[1] }), S2: disk(old, held[0]), S3: disk(old, held[1]) } },
    ),
  );

const [v1, v2, v3, v4] = [command(1), command(2), command(3), command(4)];

/** The second leader has itself left slots open, under its own ballot. */
const twoDead = scripted(
  'S1 left slots 1 and 3 open, S2 led after it and got as far as slot 2; S3 hears both',
  [...elect('S3'), asksFor('S3', write('new', 'c2')), executed(three, 4)],
  {
    servers: 3,
    start: {
      S1: disk(old, { 1: v1, 3: v3 }),
      S2: {
        promised: roundOf(2, 'S2'),
        accepted: { 1: { n: roundOf(2, 'S2'), v: v1 }, 2: { n: roundOf(2, 'S2'), v: noop }, 3: { n: old, v: v3 } },
      },
      S3: { promised: roundOf(2, 'S2'), accepted: {} },
    },
  },
);

/** Code that goes through phase 1 batch by batch has more to propose here than one batch holds. */
const manyAtOnce = scripted(
  'S1 has left slot 1 open and is gone; S2 takes over, and is asked for 25 commands at once',
  [
    crash('S1'),
    ...elect('S2'),
    ...asksForAll('S2', 2, 26),
    executed(['S2', 'S3'], 26),
    restart('S1'),
    executed(three, 26),
  ],
  { start: { S1: disk(old, { 1: v1 }), S2: disk(old, { 1: v1 }), S3: disk(old, {}) } },
);

test('settles what a dead leader has left open', () =>
  playAll([
    threeOpen('S2'),
    threeOpen('S3'),
    ...leftBy(
      'slots 1 and 3 are chosen, and slot 2 was never proposed',
      [
        { 1: v1, 3: v3 },
        { 1: v1, 3: v3 },
      ],
      3,
    ),
    ...leftBy('S2 has accepted slot 4 alone, S3 slots 1 and 2', [{ 4: v4 }, { 1: v1, 2: v2 }], 4),
    twoDead,
    manyAtOnce,
  ]));

// Another leads.

const cutOff = scripted(
  'S1 is cut off while it leads, and S2 is elected; both are asked, and then they hear each other again',
  [
    ...elect('S1'),
    asksFor('S1', command(1)),
    executed(three, 1),
    connect(['S1'], ['S2', 'S3']),
    asksFor('S1', write('mine', 'c2')),
    wait(60),
    ...elect('S2'),
    asksFor('S2', write('theirs', 'c3')),
    executed(['S2', 'S3'], 2),
    heal,
    follows('S1', 'S1 hears of the higher ballot of S2, the leader, but does not stop leading'),
    executed(three, 2),
  ],
);

/** Nobody leads by the higher ballot: S1 can know of it by refusals alone, and may need a second attempt to get above it. */
const refused = scripted(
  'S2 has promises of a higher ballot and is gone; S1, which led, is asked for another command',
  [
    ...elect('S1'),
    asksFor('S1', command(1)),
    executed(three, 1),
    connect(['S2', 'S3'], ['S1']),
    ...hold(['S3'], ['S2']),
    timeout('S2'),
    wait(60),
    crash('S2'),
    connect(['S1', 'S3']),
    asksFor('S1', command(2)),
    follows('S1', 'S3 has promised a higher ballot and refuses S1, but S1 does not stop leading'),
    timeout('S1'),
    wait(60),
    ...elect('S1'),
    asksFor('S1', command(2)),
    executed(['S1', 'S3'], 2),
    heal,
    restart('S2'),
  ],
);

const latePromise = scripted(
  'a promise for the first ballot of S1 arrives when its second one is under way',
  [
    ...hold(['S2', 'S3'], ['S1']),
    connect(['S1', 'S2', 'S3'], ['S4', 'S5']),
    timeout('S1'),
    wait(40),
    connect(['S1', 'S4'], ['S2', 'S3', 'S5']),
    timeout('S1'),
    wait(40),
    heal,
    release,
    wait(40),
    heal,
    ...elect('S1'),
    asksFor('S1', command(1)),
    executed(five, 1),
  ],
  { servers: 5 },
);

/** The old leader hears of the new one's choice, and of nothing before it; S2 hears the old leader alone. */
const toldOfAnother = scripted(
  'S1 and S2 have accepted "a" under the ballot of S1, and S3 had "b" chosen by the others; S1 hears S3, and S2 hears S1',
  [
    ...elect('S1'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    asksFor('S1', write('a', 'c1')),
    accepted(['S1', 'S2'], 1, write('a', 'c1')),
    ...elect('S3'),
    asksFor('S3', write('b', 'c2')),
    executed(['S3', 'S4', 'S5'], 1),
    note('S1 hears S3 and S2, S2 hears S1 alone'),
    onlyLinks(five, ['S1', 'S2'], ['S1', 'S3'], ['S3', 'S4'], ['S3', 'S5']),
    wait(300),
    follows('S1', 'S1 has heard of a higher ballot, but does not stop leading'),
    heal,
    executed(five, 1),
  ],
  { servers: 5 },
);

test('stops when another leads', () => playAll([toldOfAnother, cutOff, refused, latePromise]));

// Laggards.

/** What S1 alone has accepted is not chosen, and something else is. */
const oldVote = scripted('S1 has accepted "a" alone, and S2 has had "b" chosen; then S1 hears S2', [
  ...elect('S1'),
  connect(['S1'], ['S2', 'S3']),
  asksFor('S1', write('a', 'c1')),
  wait(60),
  ...elect('S2'),
  asksFor('S2', write('b', 'c2')),
  executed(['S2', 'S3'], 1),
  heal,
  executed(three, 1),
  asksFor('S2', read('c3')),
  executed(three, 2),
]);

/** Two have accepted it, which is a minority of five; one of them comes back. */
const oldVotes = scripted(
  'S1 and S2 have accepted "a" and "a2", and S3 has had "b", "c" and "d" chosen; then all hear each other',
  [
    ...elect('S1'),
    connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
    asksFor('S1', write('a', 'c1', 1)),
    asksFor('S1', write('a2', 'c1', 2)),
    accepted(['S2'], 1, write('a', 'c1', 1)),
    wait(30),
    ...elect('S3'),
    ...['b', 'c', 'd'].map((v) => asksFor('S3', write(v, v))),
    executed(['S3', 'S4', 'S5'], 3),
    crash('S1'),
    heal,
    executed(['S2', 'S3', 'S4', 'S5'], 3),
    restart('S1'),
    executed(five, 3),
  ],
  { servers: 5 },
);

const away = scripted('S3 is away for ten commands, and S2 crashes and comes back', [
  ...elect('S1'),
  connect(['S1', 'S2'], ['S3']),
  ...asksForAll('S1', 1, 10),
  executed(['S1', 'S2'], 10),
  crash('S2'),
  heal,
  restart('S2'),
  executed(three, 10),
]);

/** Accepts of slots 1 and 2 come late at S3, and those of slot 3 don't. */
const outOfOrder = scripted('slots 2 and 3 are accepted before slot 1', [
  ...elect('S1'),
  ...hold(['S1'], ['S2', 'S3']),
  asksFor('S1', command(1)),
  wait(1),
  asksFor('S1', command(2)),
  asksFor('S1', command(3)),
  wait(20),
  { do: 'release', order: 'newest-first' },
  executed(three, 3),
  asksFor('S1', read('c3')),
  executed(three, 4),
]);

/** Nobody stands for leader meanwhile, so that nothing but asking again can help. */
const lost = scripted('what S1 asks S2 and S3 to accept in slot 2 is lost on the way, and S1 goes on leading', [
  ...elect('S1'),
  asksFor('S1', command(1)),
  executed(three, 1),
  connect(['S1'], ['S2', 'S3']),
  asksFor('S1', command(2)),
  wait(20),
  heal,
  asksFor('S1', command(3)),
  executed(three, 3),
]);

test('brings everybody to the same log', () => playAll([oldVote, oldVotes, away, outOfOrder, lost]));

// Retries.

/**
 * The request is chosen, nobody has told its client, and the client asks the next leader. That one may put it into a slot again
 * or answer with the result that it had: only requests that differ are sure to take a slot each.
 */
const askedAgain = (next: NodeId): Scenario =>
  scripted(`S1 dies before its client hears, and the client asks ${next} again`, [
    ...elect('S1'),
    asksFor('S1', write('a', 'c1', 1)),
    executed(three, 1),
    {
      do: 'cut',
      links: [
        ['S2', 'S1'],
        ['S3', 'S1'],
      ],
    },
    asksFor('S1', swap('a', 'b', 'c1', 2)),
    accepted(three, 2, swap('a', 'b', 'c1', 2)),
    crash('S1'),
    heal,
    ...elect(next),
    asksFor(next, swap('a', 'b', 'c1', 2)),
    asksFor(next, read('c2')),
    executed(['S2', 'S3'], 3),
    restart('S1'),
    executed(three, 3),
  ]);

const askedThrice = scripted('a client asks the same leader three times, while others write', [
  ...elect('S1'),
  asksFor('S1', write('a', 'c1', 1)),
  asksFor('S1', swap('a', 'b', 'c2', 1)),
  asksFor('S1', swap('a', 'b', 'c2', 1)),
  executed(three, 2),
  asksFor('S1', write('a', 'c1', 2)),
  asksFor('S1', swap('a', 'b', 'c2', 1)),
  asksFor('S1', read('c3')),
  executed(three, 4),
]);

test('executes once what a client asks twice', () => playAll([askedAgain('S2'), askedAgain('S3'), askedThrice]));

// What is under way when a server crashes, or begins anew.

/** Nobody has heard of its second ballot, and promises for the first one may still be under way. */
const standsAgain = scripted('S1 stands for leader, crashes at once, and stands again', [
  timeout('S1'),
  wait(30),
  crash('S1'),
  restart('S1'),
  timeout('S1'),
  wait(60),
]);

/** Code that writes something before it proposes may be in the midst of that when its ballot is over. */
const beginsAnewMeanwhile = (afterMs: number): Scenario =>
  scripted(
    `the disk of S1 is slow; S1 leads and is asked, S2 stands for leader, and ${afterMs} ms later S1 does again`,
    [
      ...elect('S1'),
      { do: 'slow-disk', node: 'S1', byMs: 100 },
      asksFor('S1', command(1)),
      wait(5),
      timeout('S2'),
      wait(afterMs),
      timeout('S1'),
      wait(600),
      { do: 'slow-disk', node: 'S1', byMs: 0 },
    ],
  );

/** S1 has promised ballot 1.S2, and accepts 2.S3 without having seen its prepare: that is its promise for 2.S3, and the crash must not undo it. */
const promisedByAccepting = scripted(
  'S1 accepts a ballot that it had not promised, crashes, and is asked to accept a lower one',
  [
    {
      do: 'inject',
      from: 'S3',
      to: 'S1',
      message: { type: 'accept', n: roundOf(2, 'S3'), slot: 1, v: v1 } as { type: 'accept' },
    },
    wait(30),
    crash('S1'),
    restart('S1'),
    note('what S2 had sent to S1 arrives'),
    {
      do: 'inject',
      from: 'S2',
      to: 'S1',
      message: { type: 'accept', n: roundOf(1, 'S2'), slot: 1, v: v2 } as { type: 'accept' },
    },
    wait(30),
    connect(['S1', 'S2']),
    ...elect('S2'),
    asksFor('S2', v3),
    executed(['S1', 'S2'], 2),
    heal,
    executed(three, 2),
  ],
  {
    start: {
      S1: { promised: roundOf(1, 'S2'), accepted: {} },
      S2: { promised: roundOf(2, 'S3'), accepted: {} },
      S3: disk(roundOf(2, 'S3'), { 1: v1 }),
    },
  },
);

/** Code that waits between its check and its acceptance has promised meanwhile, and has not told of the value. */
const acceptThenPrepare = scripted('an accept request of S1 and a higher prepare of S3 reach S2 in the same moment', [
  ...elect('S1'),
  wait(60),
  onlyLinks(three, ['S1', 'S2'], ['S2', 'S3']),
  ...hold(['S1', 'S3'], ['S2']),
  asksFor('S1', v1),
  wait(60),
  timeout('S3'),
  wait(15),
  { do: 'slow-disk', node: 'S2', byMs: 2 },
  release,
  wait(60),
  asksFor('S3', v2),
  wait(60),
]);

const outbidWhileWriting = scripted('S1 promises a higher ballot while it writes its own, which S3 then promises', [
  {
    do: 'cut',
    links: [
      ['S1', 'S2'],
      ['S2', 'S3'],
    ],
  },
  { do: 'slow-disk', node: 'S1', byMs: 30 },
  timeout('S1'),
  timeout('S2'),
  wait(200),
  asksFor('S1', v1),
  wait(100),
]);

// Any faults.

/**
 * Three clients at a time make their only request, each twice, and so leaders are asked for what an earlier one has proposed.
 * With a second request a client could overtake its first, and whether that one is executed then is the design's business.
 */
function repeated(count: number): Command {
  const round = Math.floor(count / 6) + 1;
  const of = { clientId: `c${count % 3}.${round}`, seq: 1 };
  return [
    swap(round - 1, round, of.clientId, of.seq),
    { op: 'put', key: 'x', value: round, ...of },
    { op: 'get', key: 'x', ...of },
  ][count % 3] as Command;
}

test('agrees through crashes, lost messages and rivals', async () => {
  await playAll([standsAgain, ...[20, 40, 60].map(beginsAnewMeanwhile), promisedByAccepting]);
  const weather: Omit<Scenario, 'name' | 'servers'> = {
    network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 300 },
    faults: {
      kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'],
      episodes: 5,
      forMs: 1800,
    },
    workload: { everyMs: 60, command: (count) => ({ command: repeated(count) }) },
    settleWithinMs: 5000,
    mustAnswer: true,
  };
  await simulate({ scenario: { ...weather, servers: 3, name: 'three replicas, any faults' }, checkers, seeds: 12 });
  await simulate({ scenario: { ...weather, servers: 5, name: 'five replicas, any faults' }, checkers, seeds: 6 });
  await playAll([acceptThenPrepare, outbidWhileWriting], 2);
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => ({ command: repeated(count) })),
    checkers,
    seeds: 8,
  });
});
