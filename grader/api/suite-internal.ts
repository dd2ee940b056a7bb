// The released names of `#harness/suite` that serve one shipped task or none. They keep working.
//
// Editors ignore `@internal`, and any tag on a whole export statement, so each name is tagged as deprecated.
// The linter allows the names whose tag starts with "Internal".

export {
  /** @deprecated Internal to the grader. */
  bindSuite,
  /** @deprecated Internal to the grader. */
  fuzz,
  /** @deprecated Internal to the grader. */
  played,
  /** @deprecated Internal to task 15. */
  compare,
  /** @deprecated Internal to task 16. */
  loneAttack,
  /** @deprecated Internal to task 16. */
  expectViolation,
  /** @deprecated Internal to task 16. */
  expectTolerance,
  /** @deprecated Internal to task 19. */
  attacks,
} from './bind-suite.ts';
export type {
  /** @deprecated Internal to task 16. */
  LoneAttacked,
} from '../protocols/byzantine-faults/lone-attack.ts';
export type {
  /** @deprecated Internal to task 16. */
  ViolationCase,
  /** @deprecated Internal to task 16. */
  ToleranceCase,
} from '../protocols/byzantine-faults/wrapper-scenarios.ts';
export type {
  /** @deprecated Internal to task 19. */
  Attacked,
  /** @deprecated Internal to task 19. */
  AttackedSizes,
} from '../protocols/pbft/threshold/attacks.ts';
export type {
  /** @deprecated Internal to task 15. */
  Compared,
} from '../protocols/comparison/compare.ts';
export {
  /** @deprecated Internal to task 2. */
  drawLeaderships,
  /** @deprecated Internal to task 1. */
  drawLogCommand,
  /** @deprecated Internal to task 2. */
  type Leadership,
} from '../protocols/raft/generators.ts';
export {
  /** @deprecated Internal to task 7. */
  expectedOutcomes,
} from '../protocols/raft/checkers/committed-history.ts';
export {
  /** @deprecated Internal to task 10. */
  drawKvOperations,
  /** @deprecated Internal to task 7. */
  drawRequests,
} from '../protocols/raft/generated-commands.ts';
export {
  /** @deprecated Internal to task 10. */
  drawSimilarValue,
} from '../protocols/raft/generated-values.ts';
export {
  /** @deprecated Internal to task 13. */
  chosenValues,
  /** @deprecated Internal to task 13. */
  findHistoryViolations,
} from '../protocols/paxos/checkers/history-rules.ts';
export {
  /** @deprecated Internal to task 14. */
  multiPaxosSpace,
} from '../protocols/multi-paxos/space.ts';
export {
  /** @deprecated Internal to task 15. */
  messageClassifiers,
} from '../protocols/comparison/lab/parse-trace.ts';
export {
  /** @deprecated Internal to task 15. */
  comparisonRules,
} from '../protocols/comparison/rules.ts';
export {
  /** @deprecated Internal to task 14. */
  multiPaxosRules,
} from '../protocols/multi-paxos/rules.ts';
export {
  /** @deprecated Internal to task 14. */
  asksFor,
  /** @deprecated Internal to task 14. */
  noop,
  /** @deprecated Internal to task 14. */
  read,
  /** @deprecated Internal to task 14. */
  replicasWithin,
  /** @deprecated Internal to task 14. */
  roundOf,
  /** @deprecated Internal to task 14. */
  swap,
  /** @deprecated Internal to task 14. */
  write,
} from '../protocols/multi-paxos/script.ts';
export {
  /** @deprecated Internal to task 20. */
  startWith,
  /** @deprecated Internal to task 20. */
  tendermintLies,
  /** @deprecated Internal to task 20. */
  timersOf,
  /** @deprecated Internal to task 20. */
  timeUp,
  /** @deprecated Internal to task 20. */
  votesOn,
} from '../protocols/tendermint/script.ts';
export {
  /** @deprecated Internal to task 20. */
  tendermintSpace,
} from '../protocols/tendermint/space.ts';
export {
  /** @deprecated Internal to task 20. */
  tendermintRules,
} from '../protocols/tendermint/rules.ts';
export {
  /** @deprecated Internal to task 13. */
  paxosHistory,
} from '../protocols/paxos/history.ts';
export {
  /** @deprecated Internal to task 13. */
  drawnProtocol,
} from '../protocols/paxos/models/random-variant.ts';
export {
  /** @deprecated Internal to task 13. */
  eventText as paxosEventText,
  /** @deprecated Internal to task 13. */
  historyShown,
  /** @deprecated Internal to task 13. */
  modelled,
  /** @deprecated Internal to task 13. */
  plainlyBroken,
  /** @deprecated Internal to task 13. */
  type Searched,
} from '../protocols/paxos/models/rows.ts';
export {
  /** @deprecated Internal to task 16. */
  sendsOver,
} from '../protocols/byzantine-faults/checksum-rows.ts';
export {
  /** @deprecated Internal to task 16. */
  drawMessage,
} from '../protocols/byzantine-faults/generated-wrapper-row.ts';
export {
  /** @deprecated Internal to task 16. */
  classOf,
} from '../protocols/byzantine-faults/class-rows.ts';
export {
  /** @deprecated Internal to task 16. */
  faultsRules,
} from '../protocols/byzantine-faults/rules.ts';
export {
  /** @deprecated Internal to task 19. */
  configured,
  /** @deprecated Internal to task 19. */
  scenarioOf,
} from '../protocols/pbft/threshold/claim.ts';
export {
  /** @deprecated Internal to task 19. */
  thresholdRules,
} from '../protocols/pbft/threshold/rules.ts';
export {
  /** @deprecated Internal to task 16. */
  drawAdversaries,
  /** @deprecated Internal to task 20. */
  drawFaulty,
} from '../protocols/pbft/adversaries.ts';
export {
  /** @deprecated Internal to task 18. */
  ballotsIn,
} from '../protocols/pbft/evidence.ts';
export {
  /** @deprecated Internal to membership. */
  configurationAt,
  /** @deprecated Internal to membership. */
  isSameMembership,
} from '../protocols/membership/configuration.ts';
export {
  /** @deprecated Internal to membership. */
  membershipInvariants,
  /** @deprecated Internal to membership. */
  membershipRules,
} from '../protocols/membership/rules.ts';
export {
  /** @deprecated Internal to membership. */
  addServer,
  /** @deprecated Internal to membership. */
  foundedBy,
  /** @deprecated Internal to membership. */
  removeServer,
} from '../protocols/membership/script.ts';
export {
  /** @deprecated Internal to membership. */
  membershipSpace,
} from '../protocols/membership/space.ts';
export {
  /** @deprecated Internal to view-change. */
  isNewView,
  /** @deprecated Internal to view-change. */
  isViewChange,
} from '../protocols/view-change/messages.ts';
export {
  /** @deprecated Internal to view-change. */
  viewChangeInvariants,
  /** @deprecated Internal to view-change. */
  viewChangeRules,
} from '../protocols/view-change/rules.ts';
export {
  /** @deprecated Internal to view-change. */
  viewChangeSpace,
} from '../protocols/view-change/space.ts';
export {
  /** @deprecated Internal to view-change. */
  initialCheckpoint,
} from '../protocols/view-change/state.ts';
export {
  /** @deprecated Internal to viewstamped. */
  vrInvariants,
  /** @deprecated Internal to viewstamped. */
  vrRules,
} from '../protocols/viewstamped/rules.ts';
export {
  /** @deprecated Internal to viewstamped. */
  vrSpace,
} from '../protocols/viewstamped/space.ts';
export {
  /** @deprecated Internal to lock-service. */
  increment,
} from '../protocols/lock-service/client.ts';
export {
  /** @deprecated Internal to lock-service. */
  formatLockCommand,
} from '../protocols/lock-service/presentation.ts';
export {
  /** @deprecated Internal to lock-service. */
  lockInvariants,
  /** @deprecated Internal to lock-service. */
  lockRules,
} from '../protocols/lock-service/rules.ts';
export {
  /** @deprecated Internal to lock-service. */
  lockSpace,
} from '../protocols/lock-service/space.ts';
export {
  /** @deprecated Internal to lock-service. */
  checkLockResult,
  /** @deprecated Internal to lock-service. */
  noLocks,
} from '../protocols/lock-service/specification.ts';
export type {
  /** @deprecated Internal to the grader. */
  DeprecatedVerbs,
  /** @deprecated Internal to the grader. */
  withDeprecatedVerbs,
} from './deprecated-verbs.ts';
export {
  /** @deprecated Internal to task 16. */
  wireRows,
  /** @deprecated Internal to task 16. */
  classRow,
  /** @deprecated Internal to task 16. */
  everyHistory,
  /** @deprecated Internal to task 16. */
  drawWrapperRow,
  /** @deprecated Internal to task 16. */
  hearsRow,
  /** @deprecated Internal to task 16. */
  repliesRow,
  /** @deprecated Internal to task 16. */
  sendsRow,
  /** @deprecated Internal to task 15. */
  entriesRow,
  /** @deprecated Internal to task 15. */
  measureRow,
  /** @deprecated Internal to task 13. */
  searchRow,
  /** @deprecated Internal to task 13. */
  verdictRow,
  /** @deprecated Internal to task 19. */
  rangeRow,
  /** @deprecated Internal to task 19. */
  sizeRow,
  /** @deprecated Internal to task 19. */
  verdictsRow,
} from './judged-rows.ts';

// Names that have a replacement
/* oxlint-disable typescript/no-deprecated */
export {
  /** @deprecated Use `expectViolation`. */
  assault,
  /** @deprecated Use `expectTolerance`. */
  besiege,
} from './bind-suite.ts';
export { mismatch } from '../harness/suite/row-judge.ts';
// oxlint-disable-next-line no-restricted-imports -- Courses' suites may call these.
export { checkedSteps, judgeCallByCall, type CheckedStep, type JudgedCall } from '../legacy/judged-steps.ts';
export type { Assault, Besieged } from './deprecated-verbs.ts';
