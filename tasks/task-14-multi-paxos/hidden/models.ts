import { multiPaxosRules, write, type Explored } from '#harness/suite';
import type { Command, NodeId } from '#tasks/task-14-multi-paxos';
import { oldBallot } from './calls.ts';

export const slotCheckers = [
  'BALLOT-UNIQUE',
  'SLOT-DUR',
  'SLOT-PROMISE-MONO',
  'SLOT-ONE-VALUE',
  'SLOT-P2C',
  'SLOT-AGREE',
] as const satisfies Explored['checkers'];

export const writeRequest = (v: string, clientId: string): { readonly command: Command } => ({
  command: write(v, clientId),
});

export const canExecute = (node: NodeId, slots: number): NonNullable<Explored['goals']>[number] => ({
  node,
  when: [{ field: 'lastApplied', is: slots }],
  otherwise: `${node} never reaches lastApplied = ${slots}`,
  rule: multiPaxosRules.progress,
});

/**
 * While a server is down, the only goal is that S2 becomes the leader. Execution isn't guaranteed: a leader may send
 * accept requests to just a majority, and to the rest on a heartbeat. No heartbeat fires here.
 */
export const s2CanLead: NonNullable<Explored['goals']> = [
  {
    node: 'S2',
    when: [{ field: 'role', is: 'leader' }],
    otherwise: 'S2 can never become the leader',
    rule: multiPaxosRules.progress,
  },
];

export const s1Leads: NonNullable<Explored['setup']> = [
  { do: 'fire', node: 'S1', timer: 'election' },
  { do: 'deliver', until: { node: 'S1', field: 'role', is: 'leader' } },
];

const [firstVote, secondVote] = [
  { n: oldBallot, v: write('first', 'c1') },
  { n: oldBallot, v: write('second', 'c2') },
];

/** In S1's earlier ballot, only S1 accepted slot 1, and a majority accepted slot 2. */
export const slot1OpenSlot2Chosen: NonNullable<Explored['start']> = {
  S1: { promised: oldBallot, accepted: { 1: firstVote, 2: secondVote } },
  S2: { promised: oldBallot, accepted: { 2: secondVote } },
  S3: { promised: oldBallot },
};
