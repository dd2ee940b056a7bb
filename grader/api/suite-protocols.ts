// The names of `#harness/suite` that belong to one protocol and serve several tasks.

// Raft
export { raftSpace } from '../protocols/raft/space.ts';
export { figure7, logOf, staleFields } from '../protocols/raft/data.ts';
export {
  allHoldEntry1,
  figure7Peers,
  figure7Start,
  overtakenByTerm,
  put,
  stepsWithin,
} from '../protocols/raft/script.ts';
export { findMissingWrite, findWrongField } from '../protocols/raft/checked-steps.ts';
export {
  drawEntries,
  drawEntryCount,
  drawFollowerLog,
  drawIndex,
  drawLaterTerm,
} from '../protocols/raft/generators.ts';
export { raftCoreSpace } from '../protocols/raft/core-space.ts';
export { drawOperations, sessionDimensions } from '../protocols/raft/generated-commands.ts';
export { drawStoredValue, oddKeys, withFieldsReversed } from '../protocols/raft/generated-values.ts';
export { drawStableLeader } from '../protocols/raft/stable-leader.ts';
export { raftRules } from '../protocols/raft/rules.ts';

// Paxos
export { ballotText, isBelow as isBelowBallot, orderOf } from '../protocols/paxos/ballots.ts';
export { drawPromisers, drawRisingBallot, highestVote } from '../protocols/paxos/generators.ts';
export { checkAcceptor } from '../protocols/paxos/judges.ts';
export { paxosSpace } from '../protocols/paxos/space.ts';
export { paxosRules } from '../protocols/paxos/rules.ts';
export { asks, bothPropose, canLearn, learns, onlyHears, propose, retry } from '../protocols/paxos/script.ts';

// PBFT
export { replicasOf } from '../protocols/pbft/threshold/attack.ts';
export { primaryOf } from '../protocols/pbft/assemble.ts';
export { pbftSpace } from '../protocols/pbft/space.ts';
export { pbftRules } from '../protocols/pbft/rules.ts';
export {
  ballots,
  digest,
  invoke,
  invokes,
  isSignedBy,
  liesOf,
  put as putOp,
  requestOf,
  signedBy,
} from '../protocols/pbft/script.ts';
