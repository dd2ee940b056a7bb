import { multiPaxosRules, read, replicasWithin, swap, write, ask, connect, crash, heal, restart } from '#harness/suite';
import { stepsWithin, wait } from '#harness/suite';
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

export const [v1, v3, v4] = [commandIn(1), commandIn(3), commandIn(4)];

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
 * S1 then crashes, and S3, which has no votes in those slots, takes over.
 */
export const threeOpenSlots = scripted(
  'from slot 4 on, S1 reaches only S2; then S1 crashes, and S3 starts an election',
  [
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
    ...elect('S3'),
    ask('S3', { command: write('new', 'c2') }),
    untilExecuted(['S2', 'S3'], 5),
    heal,
    restart('S1'),
    untilExecuted(threeServers, 5),
  ],
);

/** The new leader must fill slot 2, so that slot 3 and a new command can be executed. */
export const gapBetweenChosenSlots = scripted(
  'slots 1 and 3 are chosen, and slot 2 was never proposed; S1 crashes, and S2 starts an election',
  [
    crash('S1'),
    ...elect('S2'),
    ask('S2', { command: write('new', 'c2') }),
    untilExecuted(['S2', 'S3'], 4),
    restart('S1'),
    untilExecuted(threeServers, 4),
  ],
  { start: Object.fromEntries(threeServers.map((id) => [id, persistedState(oldBallot, { 1: v1, 3: v3 })])) },
);

/**
 * The leader crashes before it replies to a chosen request, and the client retries at the next leader. That leader may
 * use a new slot or return the stored result, so the expected number of slots counts only distinct requests.
 */
export const retryAtNewLeader = scripted('S1 crashes before replying to its client, and the client retries at S2', [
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
  ...elect('S2'),
  ask('S2', { command: swap('a', 'b', 'c1', 2) }),
  ask('S2', { command: read('c2') }),
  untilExecuted(['S2', 'S3'], 3),
  restart('S1'),
  untilExecuted(threeServers, 3),
]);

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
