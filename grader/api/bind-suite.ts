import type { LoggedBinding } from '../explain/counterexamples.ts';
import { FailureExplainer } from '../explain/failure-explainer.ts';
import { defineLoneAttack } from '../protocols/byzantine-faults/lone-attack.ts';
import { defineAttacks } from '../protocols/pbft/threshold/attacks.ts';
import { defineCompare } from '../protocols/comparison/compare.ts';
import { defineExplore } from '../harness/suite/verbs/explore.ts';
import { defineExpectViolation, defineExpectTolerance } from '../protocols/byzantine-faults/wrapper-scenarios.ts';
import { defineFuzz, defineProperty, defineSample, defineSwarm } from '../harness/suite/fuzz/fuzz.ts';
import { definePlayed } from '../harness/suite/verbs/played.ts';
import { defineResults } from '../harness/suite/verbs/results.ts';
import { SuiteRun } from '../harness/suite/suite-run.ts';
import { defineSimulate, defineSimulateAll, defineTraces } from '../harness/suite/verbs/simulate.ts';
import { createTrialHost, createReferenceHost, RealmCodeHost } from '../harness/suite/realm-code-host.ts';
import { defineTable, type Table } from '../harness/suite/verbs/table.ts';
import { requireOwnPart } from '../protocols/index.ts';
import type { RaftState } from '../protocols/raft/state.ts';
import { withValidation } from './validation/with-validation.ts';

/** Without a type argument, the state would be inferred from one row's fields. So Raft's is tried first. */
interface TableVerb {
  (table: Table<RaftState>): Promise<void>;
  <State extends object = object>(table: Table<State>): Promise<void>;
}

/**
 * Creates the functions that a task's hidden test suite imports from `#harness/suite` (its "verbs": `table`,
 * `simulate`, ...), bound to one submission. Only tests of the verbs themselves turn off `validates`.
 */
export function bindSuite(binding: LoggedBinding, { validates = true } = {}) {
  requireOwnPart(binding.task, binding.part);
  const hosts = {
    submissionHost: binding.submissionHost ?? new RealmCodeHost(binding),
    reference: binding.reference ?? createReferenceHost(binding),
    // If the caller supplies a host, the submission is isolated and must never be loaded into this process.
    onTrial: binding.onTrial ?? (binding.submissionHost ? undefined : createTrialHost(binding)),
  };
  const suiteRun = new SuiteRun(
    binding,
    hosts,
    (state, reporter) => new FailureExplainer(state, reporter, binding.cases),
  );
  const tableVerb: TableVerb = defineTable(suiteRun);
  const verbs = {
    /** Registers a test by the name or title under which the task lists it. */
    test: suiteRun.test,
    /** Makes the calls of each row on one node, and checks their outcomes. */
    table: tableVerb,
    /** Runs a cluster once per seed, and fails at the first violation. */
    simulate: defineSimulate(suiteRun),
    /** Simulates several scenarios in order, and stops at the first failure. */
    simulateAll: defineSimulateAll(suiteRun),
    /** Like `simulate`, but returns the runs' traces. */
    traces: defineTraces(suiteRun),
    /** Tries every order of events that a model allows, and fails with a shortest counterexample. */
    explore: defineExplore(suiteRun),
    // Replays a schedule that was recorded with `grade play`.
    played: definePlayed(suiteRun),
    /** Returns the outcomes of calls without checking them. A call that throws fails the test. */
    results: defineResults(suiteRun),
    /** Checks a submitted comparison of Raft and Multi-Paxos against measurements. */
    compare: defineCompare(suiteRun),
    /** Checks that a submitted attack violates its target property. */
    loneAttack: defineLoneAttack(suiteRun),
    expectViolation: defineExpectViolation(suiteRun),
    expectTolerance: defineExpectTolerance(suiteRun),
    /** Replays submitted attacks on PBFT. */
    attacks: defineAttacks(suiteRun),
    /** The seed from which a suite must derive any random data of its own. */
    firstSeed: binding.options.firstSeed,
  };
  const bound = validates ? withValidation(verbs, suiteRun, hosts.reference) : verbs;
  return {
    ...bound,
    /** Makes a fuzz target from a generator of rows. */
    property: defineProperty(bound.table),
    /** Makes a fuzz target that simulates random cluster configurations. `converges` adds a run that ends idle. */
    swarm: defineSwarm(bound.simulate),
    /** Checks a fuzz target's first `count` cases, which don't vary with `--seed`. */
    sample: defineSample(suiteRun),
    fuzz: defineFuzz(suiteRun),
  };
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
} = bindSuite({
  task: 'none',
  part: 'none',
  exports: [],
  submissionFile: '',
  register: () => {
    throw new Error("A hidden suite runs with `npx grade <task>`, or with Vitest from the workbook's top folder.");
  },
  emit: () => undefined,
  submission: () => Promise.reject(new Error('No submission outside the grader.')),
  references: {},
  options: { seeds: null, firstSeed: 1 },
});
