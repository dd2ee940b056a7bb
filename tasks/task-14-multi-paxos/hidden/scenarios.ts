import { inOrder, multiPaxosRules, read, replicasWithin, swap, write } from '#harness/suite';
import { ask, connect, crash, heal, hold, release, restart } from '#harness/suite';
import { slowDisk, stepsWithin, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep, Simulated } from '#harness/suite';
import type { Ballot, Command, NodeId, ReplicaState, Slot } from '#tasks/task-14-multi-paxos';
import { commandIn, oldBallot, threeServers } from './calls.ts';

export const { elect, executed: untilExecuted, accepted: untilAccepted } = replicasWithin(3000);
export const { until } = stepsWithin(3000);

export const checkers = [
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

export const untilFollower = (node: NodeId, otherwise: string): ScriptStep =>
  until([{ node, field: 'role', is: 'follower' }], otherwise, multiPaxosRules.leadership);

/** Cuts all links except these two-way links. */
export function keepOnlyLinks(servers: readonly NodeId[], ...up: readonly (readonly [NodeId, NodeId])[]): ScriptStep {
  const isUp = (from: NodeId, to: NodeId): boolean =>
    up.some(([a, b]) => (a === from && b === to) || (a === to && b === from));
  return {
    do: 'cut',
    links: servers.flatMap((from) =>
      servers.filter((to) => to !== from && !isUp(from, to)).map((to) => [from, to] as const),
    ),
  };
}

export const [v1, v2, v3, v4] = [commandIn(1), commandIn(2), commandIn(3), commandIn(4)];

/** Submits the requests of client c1 with these seq numbers, all at once. */
export const submitRange = (node: NodeId, from: number, to: number): readonly ScriptStep[] =>
  Array.from({ length: to - from + 1 }, (_, i) => ask(node, { command: commandIn(from + i) }));

/**
 * Three servers start elections only when the script says so. Afterwards, the timers run, and the cluster must settle.
 */
export function scripted(name: string, script: readonly ScriptStep[], overrides: Partial<Scenario> = {}): Scenario {
  return {
    name,
    servers: 3,
    manualTimers: ['election'],
    script: [...script, { do: 'free-timers' }],
    settleWithinMs: 3000,
    mustAnswer: true,
    ...overrides,
  };
}

type CommandsBySlot = Readonly<Record<Slot, Command>>;

/** The persistent state of an acceptor that cast all its votes in one ballot. */
export const persistedState = (
  promised: Ballot,
  votes: CommandsBySlot,
): Pick<ReplicaState, 'promised' | 'accepted'> => ({
  promised,
  accepted: Object.fromEntries(Object.entries(votes).map(([slot, v]) => [slot, { n: promised, v }])),
});

/**
 * All servers execute slots 1 to 3. Only S1 and S2 accept slots 4 to 6 (just slot 4 if the leader does not pipeline).
 * S1 then crashes and `newLeader` takes over.
 */
export const threeOpenSlots = (newLeader: NodeId): Scenario =>
  scripted(`from slot 4 on, S1 reaches only S2; then S1 crashes, and ${newLeader} starts an election`, [
    ...elect('S1'),
    ...submitRange('S1', 1, 3),
    untilExecuted(threeServers, 3),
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
    ...submitRange('S1', 4, 6),
    untilAccepted(['S1', 'S2'], 4, commandIn(4)),
    wait(30),
    crash('S1'),
    connect(['S2', 'S3']),
    ...elect(newLeader),
    ask(newLeader, { command: write('new', 'c2') }),
    untilExecuted(['S2', 'S3'], 5),
    heal,
    restart('S1'),
    untilExecuted(threeServers, 5),
  ]);

interface Takeover {
  readonly name: string;
  /** The commands that S2 and S3 have accepted in S1's ballot. */
  readonly votes: Readonly<Record<'S2' | 'S3', CommandsBySlot>>;
  /** The last slot that has a vote. */
  readonly lastSlot: Slot;
}

/** S1 has crashed. S2, or in a second scenario S3, takes over, and must complete every slot and one new command. */
export const takeoverScenarios = ({ name, votes, lastSlot }: Takeover): readonly Scenario[] =>
  (['S2', 'S3'] as const).map((newLeader) =>
    scripted(
      `${name}; S1 crashes, and ${newLeader} starts an election`,
      [
        crash('S1'),
        ...elect(newLeader),
        ask(newLeader, { command: write('new', 'c2') }),
        untilExecuted(['S2', 'S3'], lastSlot + 1),
        restart('S1'),
        untilExecuted(threeServers, lastSlot + 1),
      ],
      {
        start: {
          S1: persistedState(oldBallot, { ...votes.S2, ...votes.S3 }),
          S2: persistedState(oldBallot, votes.S2),
          S3: persistedState(oldBallot, votes.S3),
        },
      },
    ),
  );

/**
 * The leader crashes before it replies to a chosen request, and the client retries at the next leader. That leader may
 * use a new slot or return the stored result, so the expected number of slots counts only distinct requests.
 */
export const retryAtNewLeader = (newLeader: NodeId): Scenario =>
  scripted(`S1 crashes before replying to its client, and the client retries at ${newLeader}`, [
    ...elect('S1'),
    ask('S1', { command: write('a', 'c1', 1) }),
    untilExecuted(threeServers, 1),
    {
      do: 'cut',
      links: [
        ['S2', 'S1'],
        ['S3', 'S1'],
      ],
    },
    ask('S1', { command: swap('a', 'b', 'c1', 2) }),
    untilAccepted(threeServers, 2, swap('a', 'b', 'c1', 2)),
    crash('S1'),
    heal,
    ...elect(newLeader),
    ask(newLeader, { command: swap('a', 'b', 'c1', 2) }),
    ask(newLeader, { command: read('c2') }),
    untilExecuted(['S2', 'S3'], 3),
    restart('S1'),
    untilExecuted(threeServers, 3),
  ]);

/**
 * Catches code that awaits a write before proposing, and doesn't notice that its ballot was replaced during the write.
 */
export const newBallotDuringWrite = (afterMs: number): Scenario =>
  scripted(
    `the leader S1 has a slow disk and gets a command; S2 starts an election, and ${afterMs} ms later S1 ` +
      'starts one too',
    [
      ...elect('S1'),
      slowDisk('S1', 100),
      ask('S1', { command: commandIn(1) }),
      wait(5),
      timeout('S2', 'election'),
      wait(afterMs),
      timeout('S1', 'election'),
      wait(600),
      slowDisk('S1', 0),
    ],
    {
      situations: [
        inOrder("S2's prepare arrived during S1's write", {
          node: 'S1',
          event: { from: 'S2', message: { type: 'prepare' } },
          isWriting: true,
        }),
      ],
    },
  );

/**
 * Catches code that awaits between checking the ballot and accepting, and meanwhile sends a promise that omits the
 * value.
 */
export const acceptThenPrepare = scripted(
  'an accept request from S1 and a higher prepare from S3 reach S2 at the same time',
  [
    ...elect('S1'),
    wait(60),
    keepOnlyLinks(threeServers, ['S1', 'S2'], ['S2', 'S3']),
    ...hold(['S1', 'S3'], ['S2']),
    ask('S1', { command: v1 }),
    wait(60),
    timeout('S3', 'election'),
    wait(15),
    slowDisk('S2', 2),
    release,
    wait(60),
    ask('S3', { command: v2 }),
    wait(60),
  ],
  {
    situations: [
      inOrder(
        'the prepare arrived during the write for the accept request',
        { node: 'S2', event: { from: 'S1', message: { type: 'accept' } } },
        { node: 'S2', event: { from: 'S3', message: { type: 'prepare' } }, isWriting: true },
      ),
    ],
  },
);

/** S2's prepare reaches S1 while S1 is still writing its own promise. */
export const preemptedWhileWriting = scripted(
  'S1 and S2 start elections at once; S1 has a slow disk, and its messages reach only S3',
  [
    {
      do: 'cut',
      links: [
        ['S1', 'S2'],
        ['S2', 'S3'],
      ],
    },
    slowDisk('S1', 30),
    timeout('S1', 'election'),
    timeout('S2', 'election'),
    wait(200),
    ask('S1', { command: v1 }),
    wait(100),
  ],
  {
    situations: [
      inOrder("S2's prepare arrived during S1's write", {
        node: 'S1',
        event: { from: 'S2', message: { type: 'prepare' } },
        isWriting: true,
      }),
    ],
  },
);

/**
 * Three clients at a time each send one request twice, so leaders see requests that an earlier leader proposed. A
 * client never sends a second request, because that request could overtake the first. Correct solutions differ on
 * whether they then execute the first.
 */
export function retriedCommand(count: number): Command {
  const round = Math.floor(count / 6) + 1;
  const session = { clientId: `c${count % 3}.${round}`, seq: 1 };
  return [
    swap(round - 1, round, session.clientId, session.seq),
    { op: 'put', key: 'x', value: round, ...session },
    { op: 'get', key: 'x', ...session },
  ][count % 3] as Command;
}
