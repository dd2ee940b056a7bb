import type { KvOperation } from '../../harness/node/kv.ts';
import { isClient, type NodeProgram } from '../../harness/node/node.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import { nextOperations } from '../raft/factory.ts';
import { wholeRaftCheckers } from './checkers.ts';
import { freshClient, perform, type KvClient } from './client.ts';
import type { WholeRaftParts } from './parts.ts';
import { assembleServer } from './server.ts';
import type { NodeFields } from './trace-types.ts';
import { wholeRaftView } from './view.ts';
import { findLostQuorum } from '../../harness/protocol/obstacle.ts';

/** Builds the program of the learner's servers and the workbook's clients. */
function assembleCluster({ wholeRaft }: WholeRaftParts): NodeProgram<object> {
  const server = assembleServer(wholeRaft);
  return {
    fresh: (id, peers, incarnation) => (isClient(id) ? freshClient() : server.fresh(id, peers, incarnation)),
    get durable() {
      return server.durable;
    },
    step: (state, event, ctx) => {
      if (!isClient(ctx.id)) return server.step(state as NodeFields, event, ctx);
      return event.kind === 'client' ? perform(state as KvClient, event.message as KvOperation, ctx) : undefined;
    },
    afterStep: (state, before, ctx) =>
      isClient(ctx.id) ? undefined : server.afterStep?.(state as NodeFields, before as NodeFields, ctx),
  };
}

export const wholeRaftFactory: NodeFactory = defineFactory<WholeRaftParts>({
  tasks: { wholeRaft: 'whole-raft' },
  partsWith: (part) => [part],
  isWholeNode: true,
  returnRules: { wholeRaft: { synchronous: ['fresh', 'status', 'durableFields'] } },
  programOf: assembleCluster,
  // A table can't know the learner's fields, so its node starts empty.
  benchOf: (module, parts) =>
    fixtureProgram(module, parts, { fresh: () => ({}), durable: [], contextOf: (_state, context) => context }),
  view: wholeRaftView,
  byHand: () => ({
    servers: 3,
    findObstacle: findLostQuorum,
    clients: 2,
    requests: nextOperations,
    // A learner may play before step 3, which adds the disk.
    checkers: [
      ...Object.keys(wholeRaftCheckers).filter((name) => name !== 'REPORTED-DISKS' && name !== 'REPORTED-STORED'),
      'LIN',
    ],
  }),
});
