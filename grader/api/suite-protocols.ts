// The names of `#harness/suite` that belong to one protocol.

// Raft
export { isReadResult, raftRounds, raftSpace } from '../protocols/raft/space.ts';
export { figure7, logOf, staleFields } from '../protocols/raft/script.ts';
export {
  allHoldEntry1,
  figure7Peers,
  figure7Start,
  overtakenByTerm,
  put,
  stepsWithin,
} from '../protocols/raft/script.ts';
export { checkFields, checkPersisted, findMissingWrite, findWrongField } from '../protocols/raft/checked-steps.ts';
export {
  drawEntries,
  drawEntryCount,
  drawFollowerLog,
  drawIndex,
  drawLaterTerm,
} from '../protocols/raft/generated-logs.ts';
export { raftCoreSpace } from '../protocols/raft/space.ts';
export { drawOperations, sessionDimensions } from '../protocols/raft/generated-commands.ts';
export { drawStoredValue, oddKeys, withFieldsReversed } from '../protocols/raft/generated-commands.ts';
export { drawStableLeader } from '../protocols/raft/stable-leader.ts';
export { raftRules } from '../protocols/raft/rules.ts';
export { raftSizes } from '../protocols/raft/sizes.ts';
export { isResultCode } from '../harness/node/kv.ts';
export { drawLogCommand, drawLeaderships, type Leadership } from '../protocols/raft/generated-logs.ts';
export { expectedOutcomes } from '../protocols/raft/checkers/committed-history.ts';
export { drawRequests, drawKvOperations } from '../protocols/raft/generated-commands.ts';
export { drawSimilarValue } from '../protocols/raft/generated-commands.ts';

// Paxos
export { ballotText, isBelow as isBelowBallot, orderOf } from '../protocols/paxos/ballots.ts';
export { drawPromisers, drawRisingBallot, highestVote } from '../protocols/paxos/generators.ts';
export { checkAcceptor, findAcceptorProblem } from '../protocols/paxos/judges.ts';
export { paxosSpace } from '../protocols/paxos/space.ts';
export { paxosRules } from '../protocols/paxos/rules.ts';
export { bothPropose, canLearn, learns, onlyHears, propose } from '../protocols/paxos/script.ts';
export { paxosSizes } from '../protocols/paxos/sizes.ts';

// PBFT
export { replicasOf } from '../protocols/pbft/threshold/parts.ts';
export { primaryOf } from '../protocols/pbft/assemble.ts';
export { pbftSpace } from '../protocols/pbft/space.ts';
export { pbftRules } from '../protocols/pbft/rules.ts';
export {
  digest,
  invoke,
  isSignedBy,
  forgeriesOf,
  pbftMessages,
  put as putOp,
  requestOf,
  signedBy,
} from '../protocols/pbft/script.ts';
export { ballotsIn } from '../protocols/pbft/evidence.ts';

// Histories of Paxos (task 13)
export { chosenValues, findHistoryViolations } from '../protocols/paxos/checkers/history-rules.ts';
export { paxosHistory } from '../protocols/paxos/history.ts';
export { drawnProtocol } from '../protocols/paxos/models/random-variant.ts';
export {
  eventText as paxosEventText,
  historyShown,
  plainlyBroken,
  searchRow,
  verdictRow,
  type Searched,
} from '../protocols/paxos/models/rows.ts';

// Multi-Paxos (task 14)
export { multiPaxosSpace } from '../protocols/multi-paxos/space.ts';
export { multiPaxosRules } from '../protocols/multi-paxos/rules.ts';
export { noop, read, replicasWithin, roundOf, swap, write } from '../protocols/multi-paxos/script.ts';

// Raft and Multi-Paxos compared (task 15)
export { compare } from './bind-suite.ts';
export type { Compared } from '../protocols/comparison/compare.ts';
export { messageClassifiers } from '../protocols/comparison/lab/parse-trace.ts';
export { comparisonRules } from '../protocols/comparison/rules.ts';
export { entriesRow, measureRow } from '../protocols/comparison/rows.ts';

// Byzantine faults (task 16)
export { loneAttack, expectViolation, expectTolerance } from './bind-suite.ts';
export type { ViolationCase, ToleranceCase } from '../protocols/byzantine-faults/wrapper-scenarios.ts';
export { sendsOver, wireRows } from '../protocols/byzantine-faults/checksum-rows.ts';
export { drawMessage, drawWrapperRow } from '../protocols/byzantine-faults/generated-wrapper-row.ts';
export { classOf, classRow, everyHistory } from '../protocols/byzantine-faults/class-rows.ts';
export { faultsRules } from '../protocols/byzantine-faults/rules.ts';
export { drawAdversaries } from '../protocols/pbft/adversaries.ts';
export { hearsRow, repliesRow, sendsRow } from '../protocols/byzantine-faults/wrapper-rows.ts';

// PBFT's fault threshold (task 19)
export { attacks } from './bind-suite.ts';
export type { AttackedSizes } from '../protocols/pbft/threshold/attacks.ts';
export { configured, scenarioOf } from '../protocols/pbft/threshold/claim.ts';
export { thresholdRules } from '../protocols/pbft/threshold/rules.ts';
export { rangeRow, sizeRow, verdictsRow } from '../protocols/pbft/threshold/rows.ts';

// Tendermint (task 20)
export { startWith, tendermintLies, timersOf, timeUp, votesOn } from '../protocols/tendermint/script.ts';
export { tendermintSpace } from '../protocols/tendermint/space.ts';
export { tendermintRules } from '../protocols/tendermint/rules.ts';
export { drawFaulty } from '../protocols/pbft/adversaries.ts';

// Membership changes
export { configurationAt, isSameMembership } from '../protocols/membership/configuration.ts';
export { membershipInvariants, membershipRules } from '../protocols/membership/rules.ts';
export { addServer, foundedBy, removeServer } from '../protocols/membership/script.ts';
export { membershipSpace } from '../protocols/membership/space.ts';

// PBFT's view change
export { isNewView, isViewChange } from '../protocols/view-change/messages.ts';
export { viewChangeInvariants, viewChangeRules } from '../protocols/view-change/rules.ts';
export { viewChangeSpace } from '../protocols/view-change/space.ts';
export { initialCheckpoint } from '../protocols/view-change/state.ts';

// Viewstamped Replication
export { vrInvariants, vrRules } from '../protocols/viewstamped/rules.ts';
export { vrSpace } from '../protocols/viewstamped/space.ts';

// The lock service
export { increment } from '../protocols/lock-service/client.ts';
export { formatLockCommand } from '../protocols/lock-service/presentation.ts';
export { lockInvariants, lockRules } from '../protocols/lock-service/rules.ts';
export { lockSpace } from '../protocols/lock-service/space.ts';
export { checkLockResult, noLocks } from '../protocols/lock-service/specification.ts';
