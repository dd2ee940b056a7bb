import type { Protocol } from '../../harness/protocol/protocol.ts';
import { raftCheckers } from './checkers/index.ts';
import { raftFactory } from './factory.ts';
import { wholeLog } from './log.ts';
import { raftDiagram } from './diagram.ts';
import { raftFormatter } from './formatter.ts';
import { observeRaft } from './observations/index.ts';
import { defaultApplyChannel, defaultLivePart } from './default-parts.ts';

export const raft = {
  name: 'Raft',
  factories: [raftFactory],
  checkers: raftCheckers,
  shared: [wholeLog, defaultLivePart, defaultApplyChannel],
  presentation: {
    recognizes: (state) => 'currentTerm' in state,
    formatter: raftFormatter,
    diagram: raftDiagram,
    observe: observeRaft,
  },
} satisfies Protocol;
