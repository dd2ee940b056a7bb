import { frozenCopy, isRecord } from '../../harness/kernel/plain.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { isClient } from '../../harness/node/node.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import { raftView } from '../raft/view.ts';
import { assembleLockService } from './assemble.ts';
import { increment } from './client.ts';
import { createFixture } from './fixture.ts';
import type { LockServiceParts } from './parts.ts';
import { lockInvariants, lockRules } from './rules.ts';
import { electiveBaseParts, isRaftTimer } from '../raft/factory.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';

export const lockServiceFactory: NodeFactory = defineFactory<LockServiceParts>({
  tasks: { lockService: 'lock-service' },
  partsWith: (part) => [...electiveBaseParts, part],
  // Each pair shares a data format.
  together: [
    ['applyEntry', 'findExpired'],
    ['onRead', 'onWrite'],
  ],
  returnRules: { lockService: { synchronous: ['applyEntry', 'findExpired'] } },
  isNodeTimer: (name, node) => (isClient(node) ? name === 'retry' : isRaftTimer(name)),
  programOf: (parts) => assembleLockService(parts),
  benchOf: createFixture,
  view: {
    ...raftView,
    // Progress means that every client completes an increment.
    members: () => [],
    lastOperations: [frozenCopy(increment('a'))],
    isSuccess: (answer) => isRecord(answer) && answer['ok'] === true,
    doublesClients: true,
    liveness: lockRules.progress,
  },
  byHand: () => ({
    servers: 4,
    serversMin: 2,
    clients: 2,
    requests: () => [increment('a')],
    checkers: lockInvariants,
    findObstacle,
  }),
});

/** The last server is the storage, and the others replicate the locks. */
function findObstacle(cluster: LiveNodes): Obstacle | undefined {
  const storage = cluster.servers.at(-1) ?? '';
  return cluster.states.has(storage)
    ? findLostQuorum(cluster, cluster.servers.slice(0, -1))
    : { reason: `No increment can finish: ${storage} is the only storage server, and it is down.` };
}
