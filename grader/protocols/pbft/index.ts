import type { Protocol } from '../../harness/protocol/protocol.ts';
import { pbftCheckers } from './checkers/index.ts';
import { evidenceFactory } from './evidence-factory.ts';
import { pbftFactory } from './factory.ts';
import { pbftDiagram } from './diagram.ts';
import { isPbftState, pbftFormatter } from './formatter.ts';
import { observePbft } from './observations.ts';

export const pbft = {
  name: 'PBFT',
  factories: [pbftFactory, evidenceFactory],
  checkers: pbftCheckers,
  presentation: {
    recognizes: isPbftState,
    formatter: pbftFormatter,
    diagram: pbftDiagram,
    observe: ({ traces }) => ({ pbft: observePbft(traces) }),
  },
} satisfies Protocol;
