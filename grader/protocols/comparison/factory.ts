import { raftView } from '../raft/view.ts';
import { readSpec } from './lab/spec.ts';
import type { Lab, RunRequest, RunTrace, Stack } from './lab.ts';
import type { ComparisonPart } from './parts.ts';
import type { ComparisonOptions } from './report.ts';
import type { Context } from '../../harness/node/node.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { multiPaxosFactory } from '../multi-paxos/factory.ts';
import type { NodeFactory, Parts } from '../../harness/protocol/node-factory.ts';
import { defineFactory } from '../../harness/protocol/define.ts';
import { raftFactory } from '../raft/factory.ts';

/** The node id to which `lab.run` sends its requests. */
export const LAB = 'LAB';

/** Effectively infinite, because the grader always replies. */
const RPC_TIMEOUT_MS = 1e9;

/** The node factory of each protocol being compared. */
export const stackFactories: Readonly<Record<Stack, NodeFactory>> = {
  raft: raftFactory,
  'multi-paxos': multiPaxosFactory,
};

/** Task 15's module is not part of a node: it requests runs of Raft and Multi-Paxos clusters and measures them. */
export const comparisonFactory: NodeFactory = defineFactory<Parts, ComparisonPart>({
  tasks: { comparison: 'task-15-raft-vs-multi-paxos' },
  partsWith: (part) => [
    ...new Set([...raftFactory.partsWith('store'), ...multiPaxosFactory.partsWith('replica'), part]),
  ],
  programOf: (parts, stack) => (stack === 'raft' ? raftFactory : multiPaxosFactory).programOf(parts),
  // Hosts `runComparison` in a stateless node, so that it can reach the grader by RPC.
  benchOf: (module) => ({
    fresh: () => ({}),
    durable: [],
    step: (_state, event, context) => {
      if (event.kind !== 'client') return undefined;
      const { with: options } = event.message as Call;
      return module.runComparison(options as ComparisonOptions, createLab(context));
    },
  }),
  view: raftView,
});

/**
 * Creates the `Lab` passed to the submission. It forwards each request by RPC to the grader, which runs the simulation.
 */
function createLab(context: Context): Lab {
  return Object.freeze({
    run: async (request: RunRequest): Promise<RunTrace> => {
      const spec = readSpec(request);
      if (typeof spec === 'string') throw new RangeError(`lab.run: ${spec}`);
      return (await context.rpc(LAB, { type: 'run', ...spec }, RPC_TIMEOUT_MS)) as RunTrace;
    },
  });
}
