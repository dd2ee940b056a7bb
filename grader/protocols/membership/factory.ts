import type { NodeId, NodeProgram } from '../../harness/node/node.ts';
import { copyOf } from '../../harness/node/plain.ts';
import type { LoadedModule, NodeFactory } from '../../harness/protocol/node-factory.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import { defineFactory, defineView } from '../../harness/protocol/define.ts';
import { put } from '../raft/script.ts';
import { leaderOf, raftView } from '../raft/view.ts';
import { assembleMembership, withCheckedAppend } from './assemble.ts';
import { configurationAt } from './configuration.ts';
import type { MembershipParts } from './parts.ts';
import { membershipInvariants, membershipRules } from './rules.ts';
import { addServer, removeServer } from './script.ts';
import {
  freshMembershipState,
  membershipDurableFields,
  type MembershipState,
  type ServerState,
  type MembershipTypes,
} from './state.ts';
import { electiveBaseParts, isRaftTimer } from '../raft/factory.ts';
import { findLostQuorum, type LiveNodes, type Obstacle } from '../../harness/protocol/obstacle.ts';

export const membershipFactory: NodeFactory = defineFactory<MembershipParts>({
  tasks: { membership: 'membership' },
  partsWith: (part) => [...electiveBaseParts, part],
  // These share the record of the change in progress.
  together: [['replicationTargets', 'onChangeRequest', 'advanceChange', 'onSteppedDown']],
  returnRules: {
    membership: {
      synchronous: [
        'currentConfiguration',
        'snapshotConfiguration',
        'isQuorum',
        'mayCampaign',
        'admitsVote',
        'replicationTargets',
      ],
      declaredSynchronous: ['onChangeRequest', 'advanceChange', 'onSteppedDown'],
    },
  },
  isNodeTimer: isRaftTimer,
  programOf: (parts) => assembleMembership(parts) as NodeProgram<object>,
  benchOf: createFixture,
  view: defineView<MembershipTypes>({ ...raftView, members: membersAtLeader, liveness: membershipRules.progress }),
  byHand: () => ({
    servers: 4,
    requests: (count) => [put(`x${count + 1}`), ...['S1', 'S2'].flatMap((id) => [removeServer(id), addServer(id)])],
    checkers: membershipInvariants,
    findObstacle,
  }),
});

/** The fixture updates `configuration` itself, so that a wrong `currentConfiguration` fails only its own rows. */
function createFixture(module: LoadedModule, parts: MembershipParts): NodeProgram<object> {
  return {
    ...fixtureProgram<MembershipState>(module, parts, {
      fresh: freshMembershipState,
      durable: membershipDurableFields,
      contextOf: (_state, context) => Object.assign(context, { log: withCheckedAppend(parts.snapshots.log) }),
    }),
    afterStep: (state, before) => {
      const server = state as MembershipState;
      if (server.log.length > (before as MembershipState).log.length)
        server.configuration = copyOf(configurationAt(server));
    },
  };
}

function membersAtLeader(states: ReadonlyMap<NodeId, ServerState>): readonly NodeId[] | undefined {
  const leader = states.get(leaderOf(states) ?? '');
  return leader && configurationAt(leader).servers;
}

/** The servers may disagree about the members, and a majority of any configuration in use may be enough. */
function findObstacle(cluster: LiveNodes): Obstacle | undefined {
  const obstacles = [...cluster.states.values()].map((state) =>
    findLostQuorum(cluster, configurationAt(state as unknown as ServerState).servers),
  );
  return obstacles.includes(undefined) ? undefined : (obstacles[0] ?? { reason: 'Every server is down.' });
}
