import { pbftView } from './view.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { pbftContext } from './assemble.ts';
import { assembleEvidence, type EvidenceParts } from './assemble-evidence.ts';
import { freshWitness } from './evidence.ts';
import { pbftLies } from './lies.ts';
import { pbftByHand } from './kit.ts';
import { benchProgram } from '../../harness/suite/bench-program.ts';
import type { ProtocolKit } from '../../harness/protocol/kit.ts';

const nodeParts: readonly (keyof EvidenceParts)[] = ['pbft', 'evidence'];

/** PBFT whose replicas look for equivocation. */
export const evidenceKit: ProtocolKit = {
  // Either may be the one that brings halves together: with the reference's embedding, no gossip is ever missed.
  together: [['onMessage', 'toEmbed']],
  tasks: { evidence: 'task-18-equivocation' },
  partsWith: () => nodeParts,
  programOf: (parts) => assembleEvidence(parts as unknown as EvidenceParts),
  benchOf: (module, parts) =>
    benchProgram<object>(module, parts, {
      fresh: (id: NodeId, peers: readonly NodeId[]) => freshWitness(peers.length + (isClient(id) ? 0 : 1)),
      durable: [],
      contextOf: (state, context) => pbftContext(state, context),
      // Whoever looks for contradictions from time to time does so by a timer of its own.
      isOwnTimer: () => true,
    }),
  shell: { lies: pbftLies, isSigned: true },
  view: pbftView,
  byHand: () => ({ ...pbftByHand, checkers: ['ACCURACY', ...pbftByHand.checkers] }),
};
