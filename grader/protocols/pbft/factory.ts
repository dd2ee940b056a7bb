import { pbftView } from './view.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { assemblePbft, isClientTimer, pbftContext, primaryOf } from './assemble.ts';
import { pbftForgeries } from './forgeries.ts';
import type { PbftParts } from './parts.ts';
import { freshPbftClient, freshReplica } from './state.ts';
import { invoke, put } from './script.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { ManualPlaySetup, NodeFactory } from '../../harness/protocol/node-factory.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import { isPbftMessage } from './messages.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';
import { pbftInvariants } from './rules.ts';

/** The task that implements each module ("part") of a node. */
const nodeTasks = {
  pbft: 'task-17-pbft',
} as const satisfies Record<keyof PbftParts, string>;

/** Task 19's module is not part of a node: it computes quorum sizes and attacks clusters that use wrong ones. */
const tasks = { ...nodeTasks, threshold: 'task-19-fault-threshold' } as const;

export const pbftPlayConfig: ManualPlaySetup = {
  servers: 4,
  clients: 2,
  neverCrashes: true,
  needsReliableLinks: true,
  findObstacle: (cluster) => findLostPbftQuorum(cluster) ?? findLostPrimary(cluster),
  requests: (requestCount) => [invoke(put('x', requestCount + 1))],
  checkers: pbftInvariants,
};

export const pbftFactory: NodeFactory = defineFactory<PbftParts>({
  tasks,
  partsWith: (part) => (part === 'threshold' ? Object.keys(tasks) : Object.keys(nodeTasks)),
  returnRules: { pbft: { resultIgnored: ['onRequest', 'onPrePrepare', 'onPrepare', 'onCommit'] } },
  isNodeTimer: isClientTimer,
  programOf: (parts) => assemblePbft(parts),
  benchOf: (module, parts) =>
    fixtureProgram<object>(module, parts, {
      // A table test may call replica or client handlers, so the state has the fields of both.
      fresh: (id: NodeId, peers: readonly NodeId[]) => {
        const n = peers.length + (isClient(id) ? 0 : 1);
        return { ...freshReplica(n), ...freshPbftClient(n) };
      },
      durable: [],
      contextOf: (state, context) => pbftContext(state, context),
      isMessage: isPbftMessage,
    }),
  shell: { lies: pbftForgeries, isSigned: true },
  // Lets the simulator check progress. Unrelated to PBFT's view numbers.
  view: pbftView,
  byHand: (part) => (part === 'threshold' ? null : pbftPlayConfig),
});

export function findLostPbftQuorum(cluster: LiveNodes): Obstacle | undefined {
  return findLostQuorum(cluster, cluster.servers, freshReplica(cluster.servers.length).config.quorum);
}

function findLostPrimary(cluster: LiveNodes): Obstacle | undefined {
  const primary = primaryOf(0, cluster.servers.length);
  const groups = cluster.groups.filter((group) => group.includes(primary));
  return (
    findLostPbftQuorum({ ...cluster, groups }) && {
      reason: `No new request can be executed: the primary ${primary} can't reach a quorum, and this task has no view change to replace it.`,
      elective: 'view-change',
    }
  );
}
