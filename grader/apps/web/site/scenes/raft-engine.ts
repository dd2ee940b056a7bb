// Must come first: the engine uses these globals while it loads.
import '../../shims/node-globals.ts';
import { openLive } from '../../../../harness/cluster/live-node.ts';
import type { Parts } from '../../../../harness/protocol/node-factory.ts';
import { nodeFactoryOf, useProtocols } from '../../../../harness/protocol/registry.ts';
import { raft } from '../../../../protocols/raft/index.ts';
import { serveEngine } from '../../play/engine.ts';
import { RAFT_PART } from './raft-cluster.ts';

/** Entry point of the web worker that runs the reference Raft. It has no other protocol, and no learner's code. */
export function start(references: Parts): void {
  useProtocols([raft]);
  const program = nodeFactoryOf(RAFT_PART).programOf(references);
  serveEngine(RAFT_PART, {
    load: () => Promise.resolve(undefined),
    open: (init) => openLive(program, init, []),
    takeCalls: () => [],
    findPath: () => Promise.resolve(undefined),
    findActiveSteps: () => Promise.resolve(undefined),
    findDifference: () => Promise.resolve(undefined),
  });
}
