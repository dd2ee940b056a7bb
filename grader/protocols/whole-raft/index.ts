import type { Protocol } from '../../harness/protocol/protocol.ts';
import { wholeRaftCheckers } from './checkers.ts';
import { wholeRaftFactory } from './factory.ts';
import { wholeRaftPresentation } from './presentation/index.ts';

/** A Raft server of the learner's own design, for the `whole-raft` elective. */
export const wholeRaft = {
  name: 'Raft, as a whole',
  factories: [wholeRaftFactory],
  checkers: wholeRaftCheckers,
  presentation: wholeRaftPresentation,
} satisfies Protocol;
