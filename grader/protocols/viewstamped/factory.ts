import { isMessage, type NodeId, type NodeProgram } from '../../harness/node/node.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import { defineFactory, defineView } from '../../harness/protocol/define.ts';
import { put } from '../raft/script.ts';
import { raftView } from '../raft/view.ts';
import { assembleViewstamped, vrContext, withReturnedResponse } from './assemble.ts';
import { vrConvergence } from './convergence.ts';
import { isActivePrimary } from './normal-operation.ts';
import type { VrPart, VrParts } from './parts.ts';
import { describeStatus } from './presentation.ts';
import { vrInvariants, vrRules } from './rules.ts';
import { freshReplica, type Replica, type VrTypes } from './state.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';

type States = ReadonlyMap<NodeId, Replica>;

const view = defineView<VrTypes>({
  leader: (states: States): NodeId | undefined =>
    [...states].filter(([id, state]) => isActivePrimary(state, id)).sort(([, a], [, b]) => b.view - a.view)[0]?.[0],
  // If more than f replicas are recovering, none can get f + 1 responses, so progress is not required.
  members: (states: States): readonly NodeId[] | undefined =>
    2 * [...states.values()].filter(({ status }) => status === 'recovering').length > states.size ? [] : undefined,
  holds: ({ executed }: Replica, _request: unknown, appliedAt = Infinity): boolean => executed >= appliedAt,
  isOf: raftView.isOf,
  lastRequest: raftView.lastRequest,
  explainLack: (node: NodeId, states: States): string =>
    `${node} does not execute a new operation; ${[...states].map(([id, state]) => `${id} is ${describeStatus(state)}`).join(', ')}`,
  liveness: vrRules.progress,
  convergence: vrConvergence,
});

export const viewstampedFactory: NodeFactory = defineFactory<VrParts, VrPart>({
  tasks: { viewstamped: 'viewstamped' },
  partsWith: (part) => ['machine', part],
  // These share the collected messages.
  together: [
    ['onTimeout', 'onStartViewChange', 'onDoViewChange', 'onStartView', 'onRecoveryResponse', 'onPeerRestarted'],
  ],
  returnRules: {
    viewstamped: {
      resultIgnored: [
        'onTimeout',
        'onStartViewChange',
        'onDoViewChange',
        'onStartView',
        'onMissedView',
        'onRecoveryResponse',
      ],
    },
  },
  isNodeTimer: (name) => name === 'view' || name === 'heartbeat',
  programOf: (parts) => assembleViewstamped(parts) as NodeProgram<object>,
  benchOf: (module, parts) =>
    fixtureProgram<Replica>({ ...withReturnedResponse(module) }, parts, {
      fresh: freshReplica,
      durable: [],
      contextOf: vrContext,
      isMessage,
    }),
  view,
  byHand: () => ({
    servers: 3,
    serversMin: 3,
    requests: (count) => [put(`x${count + 1}`)],
    checkers: vrInvariants,
    findObstacle,
  }),
});

function findObstacle(cluster: LiveNodes): Obstacle | undefined {
  const { servers, states } = cluster;
  const erased = servers.filter((id) => !states.has(id) || states.get(id)?.['status'] === 'recovering');
  if (2 * erased.length <= servers.length) return findLostQuorum(cluster);
  return {
    reason: `${erased.length} of ${servers.length} replicas have lost their memory. They have no disks, and too few others are left to recover from.`,
    isPermanent: true,
  };
}
