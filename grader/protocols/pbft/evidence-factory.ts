import { pbftView } from './view.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { isClientTimer, pbftContext } from './assemble.ts';
import { assembleEvidence, type EvidenceParts } from './assemble-evidence.ts';
import { freshEvidenceState, isPbftOrEvidenceMessage } from './evidence.ts';
import { pbftForgeries } from './forgeries.ts';
import { pbftPlayConfig } from './factory.ts';
import { fixtureProgram } from '../../harness/suite/fixture-program.ts';
import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { defineFactory } from '../../harness/protocol/define.ts';

/** The task modules that form a node: PBFT (task 17) and equivocation detection (task 18). */
const nodeParts: readonly (keyof EvidenceParts)[] = ['pbft', 'evidence'];

/** Builds PBFT nodes that detect equivocation (task 18). */
export const evidenceFactory: NodeFactory = defineFactory<EvidenceParts>({
  // To locate a bug, the grader replaces submitted functions with the reference solution's. These two must be replaced
  // together: either can spread conflicting votes, so a correct `toEmbed` would mask missing gossip in `onMessage`.
  together: [['onMessage', 'toEmbed']],
  tasks: { evidence: 'task-18-equivocation' },
  partsWith: () => nodeParts,
  returnRules: {
    evidence: {
      synchronous: ['toEmbed', 'isCertified', 'report'],
      declaredSynchronous: ['observe', 'verifyEvidence'],
      resultIgnored: ['onMessage'],
    },
  },
  isNodeTimer: isClientTimer,
  timerPart: () => 'evidence',
  programOf: (parts) => assembleEvidence(parts),
  benchOf: (module, parts) =>
    fixtureProgram<object>(module, parts, {
      fresh: (id: NodeId, peers: readonly NodeId[]) => freshEvidenceState(peers.length + (isClient(id) ? 0 : 1)),
      durable: [],
      contextOf: (state, context) => pbftContext(state, context),
      isMessage: isPbftOrEvidenceMessage,
      // A solution may set any timer to check for equivocation periodically.
      isOwnTimer: () => true,
    }),
  shell: { lies: pbftForgeries, isSigned: true },
  // Lets the simulator check progress. Unrelated to PBFT's view numbers.
  view: pbftView,
  byHand: () => ({ ...pbftPlayConfig, checkers: ['ACCURACY', ...pbftPlayConfig.checkers] }),
});
