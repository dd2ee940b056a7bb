import type { Lies } from '../../harness/node/behaviour.ts';
import type { KvOperation } from '../../harness/node/kv.ts';
import { isClient } from '../../harness/node/node.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { findLostQuorum } from '../../harness/protocol/obstacle.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import { resolveRaftParts, assembleRaftCluster } from './assemble.ts';
import type { raftCheckers } from './checkers/index.ts';
import { uncompactedLog } from './log.ts';
import type { AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply } from './messages.ts';
import type { LeaderPart, RaftParts } from './parts.ts';
import { put } from './script.ts';
import { raftDurableFields, type RaftState } from './state.ts';
import { raftView } from './view.ts';

/**
 * The messages that a Byzantine Raft server can forge. Raft trusts its peers, so each can violate a property of Fig. 3.
 */
const raftForgeries: Lies = {
  // Vote for every candidate, or acknowledge entries without storing them.
  grant: (request, behaviour) => {
    if (behaviour === 'double-vote' && request.type === 'RequestVote')
      return { term: (request as RequestVote).term, voteGranted: true } satisfies RequestVoteReply;
    if (behaviour === 'forge-ack' && request.type === 'AppendEntries')
      return { term: (request as AppendEntries).term, success: true } satisfies AppendEntriesReply;
    return undefined;
  },
  // Send different commands under the same indices and terms.
  contradict: (message) => {
    if (message.type !== 'AppendEntries') return undefined;
    const append = message as AppendEntries;
    return append.entries.length === 0
      ? undefined
      : ({
          ...append,
          entries: append.entries.map((entry) => ({ ...entry, command: { op: 'put', key: 'x', value: 'a lie' } })),
        } as AppendEntries);
  },
};

/** The modules ("parts") that form a Raft node, and the task that implements each. */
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

const partOrder = Object.keys(tasks) as (keyof RaftParts)[];

/**
 * Every node has the first five parts; later ones are added task by task. Tasks 1 to 7 therefore run without the no-op,
 * which would make the Fig. 8 scenario impossible.
 */
const CORE_PART_COUNT = 5;

export function isRaftTimer(name: string): boolean {
  return name === 'election' || name === 'heartbeat';
}

export const raftFactory: NodeFactory = defineFactory<RaftParts>({
  // These share a data format, so the search for a faulty function replaces them only as a group.
  together: [['newMachine', 'applyCommand', 'digest']],
  tasks,
  isDefault: true,
  partsWith: (part) => partOrder.slice(0, Math.max(CORE_PART_COUNT, partOrder.indexOf(part as keyof RaftParts) + 1)),
  returnRules: {
    leader: { synchronous: ['makeAppendEntries'], declaredSynchronous: ['becomeLeader'] },
    commitment: { synchronous: ['quorumMatch', 'nextCommitIndex'] },
    machine: { synchronous: ['newMachine', 'digest'], declaredSynchronous: ['applyCommand'] },
    election: { declaredSynchronous: ['isUpToDate'] },
    live: { declaredSynchronous: ['onApplied', 'onSteppedDown'] },
    channel: { synchronous: ['onRequest'], declaredSynchronous: ['onSteppedDown'] },
    noop: { synchronous: ['canServeRead'] },
    snapshots: {
      synchronous: ['trim', 'makeInstallSnapshot'],
      declaredSynchronous: ['takeSnapshot', 'restore', ...Object.keys(uncompactedLog).map((name) => `log.${name}`)],
    },
    store: { declaredSynchronous: ['toReply', 'admitsVote'] },
  },
  isNodeTimer: isRaftTimer,
  timerPart: (node) => (isClient(node) ? 'store' : 'channel'),
  programOf: (parts) => assembleRaftCluster(withAsyncReplyHandler(parts)),
  benchOf: (module, loadedParts) => {
    const { parts, fresh, contextOf } = resolveRaftParts(loadedParts);
    return fixtureProgram<RaftState>(module, parts, {
      fresh,
      durable: raftDurableFields,
      contextOf,
      // Election and heartbeat timers have no effect in a single-node fixture.
      isOwnTimer: (name) => !isRaftTimer(name),
    });
  },
  shell: { lies: raftForgeries },
  view: raftView,
  byHand: (part) => {
    const defaults = {
      servers: 3,
      findObstacle: findLostQuorum,
      requests: (requestCount: number) => [put(`x${requestCount + 1}`)],
    };
    switch (part) {
      case 'store':
        return { ...defaults, clients: 2, requests: nextOperations, checkers: ['SNAPSHOT', ...safetyCheckers, 'LIN'] };
      case 'snapshots':
        return { ...defaults, checkers: ['SNAPSHOT', ...safetyCheckers] };
      default:
        return {
          ...defaults,
          checkers: [...(part === 'noop' ? ['NO-OP'] : []), 'LAO', 'MAJORITY', ...safetyCheckers, 'ANSWER'],
        };
    }
  },
});

/** The invariants that apply with or without log compaction. */
const safetyCheckers: readonly (keyof typeof raftCheckers)[] = [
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

/** The operations offered in interactive play. Each write has a new value, so that stale reads are detectable. */
export function nextOperations(requestCount: number): readonly KvOperation[] {
  return [
    { type: 'write', key: 'x', value: requestCount + 1 },
    { type: 'read', key: 'x' },
  ];
}

/** For task 6 only, makes `onAppendEntriesReply` async. The task says that it may be, so a submission must await it. */
function withAsyncReplyHandler(parts: RaftParts): RaftParts {
  if (!parts.live || parts.channel) return parts;
  const { leader } = parts;
  const onAppendEntriesReply: LeaderPart['onAppendEntriesReply'] = async (...args) => {
    await Promise.resolve();
    await leader.onAppendEntriesReply(...args);
  };
  return { ...parts, leader: { ...leader, onAppendEntriesReply } };
}

/** The reference parts that electives build on: Raft with no-ops and snapshots, but without sessions or the store. */
export const electiveBaseParts = partOrder.filter((part) => part !== 'channel' && part !== 'store');
