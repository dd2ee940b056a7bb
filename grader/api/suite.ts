// `#harness/suite`: the names that any hidden suite may need. docs/AUTHORING-REFERENCE.md describes them.

import type { Table as AnyTable } from '../harness/suite/verbs/table.ts';
import type {
  CallOutcome as AnyOutcome,
  Row as AnyRow,
  RowStep as AnyStep,
  StepOutcome as AnyStepOutcome,
} from '../harness/suite/row.ts';
import type { RaftState } from '../protocols/raft/state.ts';

// Verbs, which run the submission
export {
  explore,
  firstSeed,
  property,
  results,
  sample,
  simulate,
  simulateAll,
  swarm,
  table,
  test,
  traces,
} from './bind-suite.ts';

// Simulations and models
export type { Explored } from '../harness/suite/verbs/explore.ts';
export type { Simulated } from '../harness/suite/verbs/simulate.ts';
export type { Scenario, ScriptStep } from '../harness/cluster/scenario.ts';
export {
  ask,
  connect,
  crash,
  expect,
  heal,
  hold,
  note,
  release,
  restart,
  say,
  slowDisk,
  timeout,
  wait,
} from '../harness/suite/scenarios/script.ts';
export { inOrder } from '../harness/suite/scenarios/situations.ts';
export { crashesAfterWrites } from '../harness/suite/scenarios/write-scenarios.ts';
export { requireProgress } from '../harness/suite/scenarios/require-progress.ts';
export { writesOvertaken } from '../harness/suite/scenarios/write-scenarios.ts';

// Generated cases
export { shuffled, type Random } from '../harness/kernel/random.ts';
export { commonDimensions } from '../harness/suite/fuzz/space.ts';
export type { FuzzTarget } from '../harness/suite/fuzz/generated-case.ts';
export { drawCluster, drawCounter, drawList, drawSubset, edgeValues } from '../harness/suite/fuzz/generators.ts';
export {
  simulationOf,
  type Configuration,
  type ConfigurationSpace,
  type Dimension,
} from '../harness/suite/fuzz/space.ts';
export { idleRuns } from '../harness/suite/fuzz/idle-runs.ts';
export { changingGroups, outlastingRuns, repeatedRoles } from '../harness/suite/fuzz/search-runs.ts';
export { LARGE_COUNTS, narrowSizes, sizedRuns, type Size, type SizeTable } from '../harness/suite/fuzz/sizes.ts';

// Rows and their checks
export { canonicalText, isEqual } from '../harness/kernel/plain.ts';
export { describeDifferences } from '../harness/protocol/value-differences.ts';
export { plainProblem, type CheckResult, type Problem } from '../harness/suite/problem.ts';
export { wrong, type WrongFact } from '../harness/trace/wrong-fact.ts';
export { attributeToCall, differingFieldPath } from '../protocols/wrong-facts.ts';
export { overlapping, sentBy } from '../harness/suite/row.ts';
export { inSteps } from '../harness/suite/steps.ts';
export { persistsBeforeReply } from '../harness/suite/row.ts';
export { allOf, lookup, tagged } from '../harness/suite/row.ts';
export type { Call } from '../harness/suite/fixture.ts';

/** One case of a table-driven test. `State` defaults to the state of a Raft server. */
export type Row<State extends object = RaftState> = AnyRow<State>;
/** A row's `check`, which receives the outcomes of all its calls. */
export type Check<State extends object = RaftState> = NonNullable<AnyRow<State>['check']>;
export type CallOutcome<State extends object = RaftState> = AnyOutcome<State>;
export type RowStep<State extends object = RaftState> = AnyStep<State>;
export type StepOutcome<State extends object = RaftState> = AnyStepOutcome<State>;
export type Table<State extends object = RaftState> = AnyTable<State>;

export * from './suite-protocols.ts';
