import { raftView } from './view.ts';
import type { ProtocolView } from '../../harness/cluster/scenario.ts';
import type { raftCheckers } from './checkers/index.ts';
import { complete, programOf } from './assemble.ts';
import { raftLies } from './lies.ts';
import { put } from './script.ts';
import type { KvOperation } from '../../harness/node/kv.ts';
import type { LeaderPart, RaftParts } from './parts.ts';
import { raftDurableFields, type RaftState } from './state.ts';
import { benchProgram } from '../../harness/suite/bench-program.ts';
import type { ProtocolKit } from '../../harness/protocol/kit.ts';

const tasks = {
  leader: 'task-01-log-replication',
  follower: 'task-02-log-matching',
  commitment: 'task-03-commitment',
  machine: 'task-04-state-machine',
  election: 'task-05-election-restriction',
  live: 'task-06-live-commitment',
  channel: 'task-07-apply-channel',
  noop: 'task-08-no-op',
  snapshots: 'task-09-snapshots',
  store: 'task-10-linearizable-kv',
} as const satisfies Record<keyof RaftParts, string>;

const order = Object.keys(tasks) as (keyof RaftParts)[];

/** No node can do without these; the others join it task by task. So tasks 1 to 7 run without the no-op: with it, Fig. 8 can't be played. */
const CORE = 5;

export const raftKit: ProtocolKit = {
  together: [['newMachine', 'applyCommand', 'digest']],
  tasks,
  partsWith: (part) => order.slice(0, Math.max(CORE, order.indexOf(part as keyof RaftParts) + 1)),
  programOf: (parts) => programOf(asTold(parts as unknown as RaftParts)),
  benchOf: (module, given) => {
    const { parts, fresh, contextOf } = complete(given as unknown as RaftParts);
    return benchProgram<RaftState>(module, parts, {
      fresh,
      durable: raftDurableFields,
      contextOf,
      // One of Raft's does nothing on a bench.
      isOwnTimer: (name) => name !== 'election' && name !== 'heartbeat',
    });
  },
  shell: { lies: raftLies },
  view: raftView as unknown as ProtocolView,
  byHand: (part) => {
    const whole = { servers: 3, requests: (asked: number) => [put(`x${asked + 1}`)] };
    switch (part) {
      case 'store':
        return { servers: 3, clients: 2, requests: operationsAfter, checkers: ['SNAPSHOT', ...safety, 'LIN'] };
      case 'snapshots':
        return { ...whole, checkers: ['SNAPSHOT', ...safety] };
      default:
        return { ...whole, checkers: [...(part === 'noop' ? ['NO-OP'] : []), 'LAO', 'MAJORITY', ...safety, 'ANSWER'] };
    }
  },
};

/** What holds of every Raft, however its log is kept. */
const safety: readonly (keyof typeof raftCheckers)[] = [
  'MATCH-SOUND',
  'DUR',
  'COMMIT-MONO',
  'LM',
  'ONE-VOTE',
  'ES',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
];

/** Of two clients, so that reads have something to be wrong about. */
function operationsAfter(asked: number): readonly KvOperation[] {
  return [
    { type: 'write', key: 'x', value: asked + 1 },
    { type: 'read', key: 'x' },
  ];
}

/** Task 6, whose node has no channel yet, is told that the leader's half may be async when it takes a reply: there it is. */
function asTold(parts: RaftParts): RaftParts {
  if (!parts.live || parts.channel) return parts;
  const { leader } = parts;
  const onAppendEntriesReply: LeaderPart['onAppendEntriesReply'] = async (...answer) => {
    await Promise.resolve();
    await leader.onAppendEntriesReply(...answer);
  };
  return { ...parts, leader: { ...leader, onAppendEntriesReply } };
}
