import { multiPaxosView } from './view.ts';
import type { ProtocolView } from '../../harness/cluster/scenario.ts';
import { assembleMultiPaxos, multiPaxosContext } from './assemble.ts';
import type { MultiPaxosParts } from './parts.ts';
import { freshReplica, multiPaxosDurableFields, type ReplicaState } from './state.ts';
import type { NodeProgram } from '../../harness/node/node.ts';
import { put } from '../raft/script.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';

const nodeParts: readonly (keyof MultiPaxosParts)[] = ['machine', 'prepare', 'replica'];

export const multiPaxosFactory: NodeFactory = {
  tasks: { replica: 'task-14-multi-paxos' },
  partsWith: () => nodeParts,
  programOf: (parts) => assembleMultiPaxos(parts as unknown as MultiPaxosParts) as NodeProgram<object>,
  benchOf: (module, loadedParts) => {
    const parts = loadedParts as unknown as MultiPaxosParts;
    return fixtureProgram<ReplicaState>(module, parts, {
      fresh: () => freshReplica(parts.machine.newMachine()),
      durable: multiPaxosDurableFields,
      contextOf: (state, context) => multiPaxosContext(state, context, parts),
    });
  },
  view: multiPaxosView as unknown as ProtocolView,
  byHand: () => ({
    servers: 3,
    requests: (requestCount) => [put(`x${requestCount + 1}`)],
    checkers: [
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
    ],
  }),
};
