import { explore, multiPaxosRules, roundOf, test, write, type Explored } from '#harness/suite';
import type { Command, NodeId } from '#tasks/task-14-multi-paxos';

const checkers = [
  'BALLOT-UNIQUE',
  'SLOT-DUR',
  'SLOT-PROMISE-MONO',
  'SLOT-ONE-VALUE',
  'SLOT-P2C',
  'SLOT-AGREE',
] as const satisfies Explored['checkers'];

const writeRequest = (v: string, clientId: string): { readonly command: Command } => ({ command: write(v, clientId) });

const canExecute = (node: NodeId, slots: number): NonNullable<Explored['goals']>[number] => ({
  node,
  when: [{ field: 'lastApplied', is: slots }],
  otherwise: `${node} never reaches lastApplied = ${slots}`,
  rule: multiPaxosRules.progress,
});

/**
 * While a server is down, the only goal is that S2 becomes the leader. Execution isn't guaranteed: a leader may send
 * accept requests to just a majority, and to the rest on a heartbeat. No heartbeat fires here.
 */
const s2CanLead: NonNullable<Explored['goals']> = [
  {
    node: 'S2',
    when: [{ field: 'role', is: 'leader' }],
    otherwise: 'S2 can never become the leader',
    rule: multiPaxosRules.progress,
  },
];

const s1Leads: NonNullable<Explored['setup']> = [
  { do: 'fire', node: 'S1', timer: 'election' },
  { do: 'deliver', until: { node: 'S1', field: 'role', is: 'leader' } },
];

/** S1's earlier ballot. In this ballot only S1 accepted slot 1, and a majority accepted slot 2. */
const oldBallot = roundOf(1, 'S1');
const [firstVote, secondVote] = [
  { n: oldBallot, v: write('first', 'c1') },
  { n: oldBallot, v: write('second', 'c2') },
];

test('chooses one value per slot, regardless of message order', async () => {
  await explore({
    name:
      'the leader S1 has a pending command; S2 starts an election and gets another command; messages arrive at ' +
      'once or are lost',
    servers: 3,
    network: 'immediate',
    setup: [...s1Leads, { do: 'deliver' }, { do: 'ask', node: 'S1', message: writeRequest('a', 'c1') }],
    may: [
      // Allowed at any time, because a leader may batch commands before sending them.
      { do: 'fire', nodes: ['S2'], timer: 'election', times: 1 },
      { do: 'ask', nodes: ['S2'], message: writeRequest('b', 'c2'), when: [{ field: 'role', is: 'leader' }], times: 1 },
    ],
    goals: [canExecute('S2', 2)],
    checkers,
    statesMax: 40_000,
  });
  await explore({
    name:
      'S1 crashed with slot 1 open and slot 2 chosen; S2 and S3 start elections; messages arrive at once or are ' +
      'lost',
    servers: 3,
    network: 'immediate',
    start: {
      S1: { promised: oldBallot, accepted: { 1: firstVote, 2: secondVote } },
      S2: { promised: oldBallot, accepted: { 2: secondVote } },
      S3: { promised: oldBallot },
    },
    setup: [{ do: 'crash', node: 'S1' }],
    may: [
      { do: 'fire', nodes: ['S2'], timer: 'election', times: 1 },
      { do: 'fire', nodes: ['S3'], timer: 'election', times: 1 },
    ],
    goals: s2CanLead,
    checkers,
    statesMax: 40_000,
  });
  await explore({
    name:
      'S3 is down, and S1 left slot 1 open and slot 2 chosen; S2 starts two elections; messages may be ' +
      'reordered, duplicated or lost',
    servers: 3,
    network: 'reordering',
    start: {
      S1: { promised: oldBallot, accepted: { 1: firstVote, 2: secondVote } },
      S2: { promised: oldBallot, accepted: { 2: secondVote } },
      S3: { promised: oldBallot },
    },
    setup: [{ do: 'crash', node: 'S3' }],
    may: [{ do: 'fire', nodes: ['S2'], timer: 'election', times: 2 }],
    goals: s2CanLead,
    checkers,
    statesMax: 40_000,
  });
});
