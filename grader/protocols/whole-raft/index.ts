import type { Protocol } from '../../harness/protocol/protocol.ts';
import { wholeRaftCheckers } from './checkers.ts';
import { wholeRaftFactory } from './factory.ts';
import { wholeRaftPresentation } from './presentation/index.ts';

// The learner designs the state and the messages, so no test reads them. Checkers see only each server's status, its
// applied entries and the clients' history. Faults react to those reports, because a fixed script would assume one
// design's timing. Votes and logs are not reported, so scripts must make a wrong one do visible harm. No part of the
// reference fits an unknown design, so there are no tables, no model checking and no search for the faulty code.

/** A Raft server of the learner's own design, for the `whole-raft` elective. */
export const wholeRaft = {
  name: 'Raft, as a whole',
  factories: [wholeRaftFactory],
  checkers: wholeRaftCheckers,
  presentation: wholeRaftPresentation,
} satisfies Protocol;
