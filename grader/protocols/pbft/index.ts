import type { Protocol } from '../../harness/protocol/protocol.ts';
import { pbftCheckers } from './checkers/index.ts';
import { evidenceFactory } from './evidence-factory.ts';
import { pbftFactory } from './factory.ts';
import { isPbftState, pbftAdapter } from './adapter.ts';
import { explainPbftStall } from './stall.ts';

/** PBFT (tasks 17 to 19): how the grader builds its nodes, checks its invariants and displays its runs. */
export const pbft = {
  name: 'PBFT',
  factories: [pbftFactory, evidenceFactory],
  checkers: pbftCheckers,
  presentation: {
    recognizes: isPbftState,
    adapter: pbftAdapter,
    explainStall: explainPbftStall,
  },
} satisfies Protocol;
