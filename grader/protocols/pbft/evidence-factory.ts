import { pbftView } from './view.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { pbftContext } from './assemble.ts';
import { assembleEvidence, type EvidenceParts } from './assemble-evidence.ts';
import { freshEvidenceState } from './evidence.ts';
import { pbftForgeries } from './forgeries.ts';
import { pbftPlayConfig } from './factory.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';

const nodeParts: readonly (keyof EvidenceParts)[] = ['pbft', 'evidence'];

/** Builds PBFT nodes that detect equivocation (task 18). */
export const evidenceFactory: NodeFactory = {
  // Swap these together: either can spread conflicting ballots, so the reference's `toEmbed` would mask missing gossip
  // in `onMessage`.
  together: [['onMessage', 'toEmbed']],
  tasks: { evidence: 'task-18-equivocation' },
  partsWith: () => nodeParts,
  programOf: (parts) => assembleEvidence(parts as unknown as EvidenceParts),
  benchOf: (module, parts) =>
    fixtureProgram<object>(module, parts, {
      fresh: (id: NodeId, peers: readonly NodeId[]) => freshEvidenceState(peers.length + (isClient(id) ? 0 : 1)),
      durable: [],
      contextOf: (state, context) => pbftContext(state, context),
      // A solution may set any timer to check for equivocation periodically.
      isOwnTimer: () => true,
    }),
  shell: { lies: pbftForgeries, isSigned: true },
  view: pbftView,
  byHand: () => ({ ...pbftPlayConfig, checkers: ['ACCURACY', ...pbftPlayConfig.checkers] }),
};
