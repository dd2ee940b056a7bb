import { defineLoneAttack } from '../protocols/faults/lone-attack.ts';
import { defineAttacks } from '../protocols/pbft/threshold/attacks.ts';
import { defineCompare } from '../protocols/comparison/compare.ts';
import { defineExplore } from '../harness/suite/explore.ts';
import { defineExpectViolation, defineExpectTolerance } from '../protocols/faults/wrapper-scenarios.ts';
import { defineFuzz, defineProperty, defineSample, defineSwarm } from '../harness/suite/fuzz/fuzz.ts';
import { definePlayed } from '../harness/suite/played.ts';
import { defineResults } from '../harness/suite/results.ts';
import { Session } from '../harness/suite/session.ts';
import { defineSimulate, defineSimulateAll, defineTraces } from '../harness/suite/simulate.ts';
import { createTrialHost, createReferenceHost, RealmCodeHost } from '../harness/suite/realm-code-host.ts';
import { defineTable, type Table as AnyTable } from '../harness/suite/table.ts';
import type {
  CallOutcome as AnyOutcome,
  Row as AnyRow,
  RowStep as AnyStep,
  StepOutcome as AnyStepOutcome,
} from '../harness/suite/row.ts';
import type { RaftState } from '../protocols/raft/state.ts';
import '../protocols/index.ts';
import type { SuiteBinding } from '../harness/suite/binding.ts';
import { withValidation } from './validation/with-validation.ts';
import { withDeprecatedVerbs } from './deprecated-suite.ts';

export { canonicalText, isEqual } from '../harness/kernel/plain.ts';
export { describeDifferences } from '../harness/protocol/value-differences.ts';
export type * from './deprecated-suite.ts';
// oxlint-disable-next-line typescript/no-deprecated
export { mismatch } from '../harness/suite/mismatch.ts';
export type { CheckResult, Problem } from '../harness/suite/problem.ts';
export { inSteps } from '../harness/suite/steps.ts';
export { persistsBeforeReply } from '../harness/suite/persists-before-reply.ts';
export { allOf, lookup, tagged } from '../harness/suite/row.ts';
export type { Call } from '../harness/suite/fixture.ts';
export type { LoneAttacked } from '../protocols/faults/lone-attack.ts';
export type { ViolationCase, ToleranceCase } from '../protocols/faults/wrapper-scenarios.ts';
export type { Attacked, AttackedSizes } from '../protocols/pbft/threshold/attacks.ts';
export type { Compared } from '../protocols/comparison/compare.ts';
export type { Explored } from '../harness/suite/explore.ts';
export type { Simulated } from '../harness/suite/simulate.ts';
export type { Scenario, ScriptStep } from '../harness/cluster/scenario.ts';
export { shuffled, type Random } from '../harness/kernel/random.ts';
export { commonDimensions } from '../harness/suite/fuzz/dimensions.ts';
export type { FuzzTarget } from '../harness/suite/fuzz/generated-case.ts';
export { drawCluster, drawCounter, drawList, drawSubset, edgeValues } from '../harness/suite/fuzz/generators.ts';
export {
  simulationOf,
  type Configuration,
  type ConfigurationSpace,
  type Dimension,
} from '../harness/suite/fuzz/space.ts';
export { idleRuns } from '../harness/suite/fuzz/idle-runs.ts';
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
// oxlint-disable-next-line typescript/no-deprecated
export { checkedSteps, findMissingWrite, findWrongField, type CheckedStep } from '../protocols/raft/checked-steps.ts';
export {
  drawEntries,
  drawEntryCount,
  drawFollowerLog,
  drawIndex,
  drawLaterTerm,
  drawLeaderships,
  drawLogCommand,
  type Leadership,
} from '../protocols/raft/generators.ts';
export { raftCoreSpace } from '../protocols/raft/core-space.ts';
export { expectedOutcomes } from '../protocols/raft/checkers/committed-history.ts';
export {
  drawKvOperations,
  drawOperations,
  drawRequests,
  sessionDimensions,
} from '../protocols/raft/generated-commands.ts';
export { drawSimilarValue, drawStoredValue, oddKeys, withFieldsReversed } from '../protocols/raft/generated-values.ts';
export { drawStableLeader } from '../protocols/raft/stable-leader.ts';
export { raftRules } from '../protocols/raft/rules.ts';
export { ballotText, isBelow as isBelowBallot, orderOf } from '../protocols/paxos/ballots.ts';
export { chosenValues, findHistoryViolations } from '../protocols/paxos/checkers/history-rules.ts';
export { drawPromisers, drawRisingBallot, highestVote } from '../protocols/paxos/generators.ts';
// oxlint-disable-next-line typescript/no-deprecated
export { checkAcceptor, judgeCallByCall, type JudgedCall } from '../protocols/paxos/judges.ts';
export { paxosSpace } from '../protocols/paxos/space.ts';
export { multiPaxosSpace } from '../protocols/multi-paxos/space.ts';
export { messageClassifiers } from '../protocols/comparison/lab/parse-trace.ts';
export { entriesRow, measureRow } from '../protocols/comparison/rows.ts';
export { comparisonRules } from '../protocols/comparison/rules.ts';
export { paxosRules } from '../protocols/paxos/rules.ts';
export { multiPaxosRules } from '../protocols/multi-paxos/rules.ts';
export { asksFor, noop, read, replicasWithin, roundOf, swap, write } from '../protocols/multi-paxos/script.ts';
export { asks, bothPropose, canLearn, learns, onlyHears, propose, retry } from '../protocols/paxos/script.ts';
export { connect, crash, heal, hold, note, release, restart, say, wait } from '../harness/suite/script.ts';
export { writesOvertaken } from '../harness/suite/writes-overtaken.ts';
export { startWith, tendermintLies, timersOf, timeUp, votesOn } from '../protocols/tendermint/script.ts';
export { tendermintSpace } from '../protocols/tendermint/space.ts';
export { tendermintRules } from '../protocols/tendermint/rules.ts';
export { paxosHistory } from '../protocols/paxos/history.ts';
export { drawnProtocol } from '../protocols/paxos/models/random-variant.ts';
export {
  eventText as paxosEventText,
  historyShown,
  modelled,
  plainlyBroken,
  searchRow,
  verdictRow,
  type Searched,
} from '../protocols/paxos/models/rows.ts';
export { sendsOver, wireRows } from '../protocols/faults/checksum-rows.ts';
export { drawMessage, drawWrapperRow } from '../protocols/faults/generated-wrapper-row.ts';
export { classOf, classRow, everyHistory } from '../protocols/faults/class-rows.ts';
export { hearsRow, repliesRow, sendsRow } from '../protocols/faults/wrapper-rows.ts';
export { faultsRules } from '../protocols/faults/rules.ts';
export { configured, scenarioOf } from '../protocols/pbft/threshold/claim.ts';
export { replicasOf } from '../protocols/pbft/threshold/attack.ts';
export { rangeRow, sizeRow, verdictsRow } from '../protocols/pbft/threshold/rows.ts';
export { thresholdRules } from '../protocols/pbft/threshold/rules.ts';
export { drawAdversaries, drawFaulty } from '../protocols/pbft/adversaries.ts';
export { primaryOf } from '../protocols/pbft/assemble.ts';
export { ballotsIn } from '../protocols/pbft/evidence.ts';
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
export { configurationAt, isSameMembership } from '../protocols/membership/configuration.ts';
export { membershipInvariants, membershipRules } from '../protocols/membership/rules.ts';
export { addServer, foundedBy, removeServer } from '../protocols/membership/script.ts';
export { membershipSpace } from '../protocols/membership/space.ts';
export { isNewView, isViewChange } from '../protocols/view-change/messages.ts';
export { viewChangeInvariants, viewChangeRules } from '../protocols/view-change/rules.ts';
export { viewChangeSpace } from '../protocols/view-change/space.ts';
export { initialCheckpoint } from '../protocols/view-change/state.ts';
export { vrInvariants, vrRules } from '../protocols/viewstamped/rules.ts';
export { vrSpace } from '../protocols/viewstamped/space.ts';
export { increment } from '../protocols/lock-service/client.ts';
export { formatLockCommand } from '../protocols/lock-service/presentation.ts';
export { lockInvariants, lockRules } from '../protocols/lock-service/rules.ts';
export { lockSpace } from '../protocols/lock-service/space.ts';
export { checkLockResult, noLocks } from '../protocols/lock-service/specification.ts';

/** One case of a table-driven test. `State` defaults to the state of a Raft server. */
export type Row<State extends object = RaftState> = AnyRow<State>;
export type CallOutcome<State extends object = RaftState> = AnyOutcome<State>;
export type RowStep<State extends object = RaftState> = AnyStep<State>;
export type StepOutcome<State extends object = RaftState> = AnyStepOutcome<State>;
export type Table<State extends object = RaftState> = AnyTable<State>;

/**
 * Creates the functions that a task's hidden test suite imports from `#harness/suite` (its "verbs": `table`,
 * `simulate`, ...), bound to one submission.
 */
export function bindSuite(binding: SuiteBinding) {
  const session = new Session(binding, {
    submissionHost: binding.submissionHost ?? new RealmCodeHost(binding),
    reference: binding.reference ?? createReferenceHost(binding),
    // If the caller supplies a host, the submission is isolated and must never be loaded into this process.
    onTrial: binding.onTrial ?? (binding.submissionHost ? undefined : createTrialHost(binding)),
  });
  const verbs = {
    test: session.test,
    table: defineTable(session),
    simulate: defineSimulate(session),
    simulateAll: defineSimulateAll(session),
    traces: defineTraces(session),
    explore: defineExplore(session),
    // Replays a schedule that was recorded with `grade play`.
    played: definePlayed(session),
    results: defineResults(session),
    compare: defineCompare(session),
    loneAttack: defineLoneAttack(session),
    expectViolation: defineExpectViolation(session),
    expectTolerance: defineExpectTolerance(session),
    attacks: defineAttacks(session),
    /** The seed from which a suite must derive any random data of its own. */
    firstSeed: binding.options.firstSeed,
  };
  const bound = binding.options.validateWith?.includes(binding.submissionFile) ? withValidation(verbs, session) : verbs;
  return withDeprecatedVerbs({
    ...bound,
    property: defineProperty(bound.table),
    swarm: defineSwarm(bound.simulate),
    sample: defineSample(session),
    fuzz: defineFuzz(session),
  });
}

/** Unbound exports, for type checking. The runner substitutes bound ones; outside the grader, `test` throws. */
export const {
  test,
  table,
  simulate,
  simulateAll,
  traces,
  explore,
  played,
  results,
  compare,
  attacks,
  loneAttack,
  expectViolation,
  expectTolerance,
  property,
  swarm,
  sample,
  fuzz,
  firstSeed,
  // oxlint-disable-next-line typescript/no-deprecated
  assault,
  // oxlint-disable-next-line typescript/no-deprecated
  besiege,
} = bindSuite({
  task: 'none',
  part: 'none',
  exports: [],
  submissionFile: '',
  register: () => {
    throw new Error('A hidden suite runs with `npx grade <task>`, or with Vitest from the workbook’s top folder.');
  },
  emit: () => undefined,
  submission: () => Promise.reject(new Error('No submission outside the grader.')),
  references: {},
  options: { seeds: null, firstSeed: 1 },
});
