import { multiPaxosCheckerNames } from './rules.ts';
import { multiPaxosView } from './view.ts';
import { assembleMultiPaxos, multiPaxosContext } from './assemble.ts';
import type { MultiPaxosParts } from './parts.ts';
import { freshReplica, multiPaxosDurableFields, type ReplicaState } from './state.ts';
import type { NodeProgram } from '../../harness/node/node.ts';
import { put } from '../raft/script.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import { findLostQuorum } from '../../harness/protocol/obstacle.ts';

/** The task modules that form a replica: the state machine (task 4), ballots (task 11) and Multi-Paxos (task 14). */
const nodeParts: readonly (keyof MultiPaxosParts)[] = ['machine', 'prepare', 'replica'];

export const multiPaxosFactory: NodeFactory = defineFactory<MultiPaxosParts>({
  tasks: { replica: 'task-14-multi-paxos' },
  partsWith: () => nodeParts,
  isNodeTimer: (name) => name === 'election' || name === 'heartbeat',
  programOf: (parts) => assembleMultiPaxos(parts) as NodeProgram<object>,
  benchOf: (module, parts) =>
    fixtureProgram<ReplicaState>(module, parts, {
      fresh: () => freshReplica(parts.machine.newMachine()),
      durable: multiPaxosDurableFields,
      contextOf: (state, context) => multiPaxosContext(state, context, parts),
    }),
  view: multiPaxosView,
  byHand: () => ({
    servers: 3,
    findObstacle: findLostQuorum,
    requests: (requestCount) => [put(`x${requestCount + 1}`)],
    checkers: multiPaxosCheckerNames,
  }),
});
