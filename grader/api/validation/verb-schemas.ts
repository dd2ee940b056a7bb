import type { Condition, FieldCondition } from '../../harness/cluster/script-step.ts';
import type { MachineOptions } from '../../harness/cluster/fleet.ts';
import type { IdleEnding, Outage, Scenario, ScriptStep, Situation, Workload } from '../../harness/cluster/scenario.ts';
import type { DiskOptions } from '../../harness/disk/disk.ts';
import type { Allowance, Goal, ForgedMessage, Possibility, SetupStep, Stale } from '../../harness/explore/model.ts';
import type { FaultKind } from '../../harness/fault-injection/fault-schedule.ts';
import { suggestion, unknownFields } from '../../base/text/typos.ts';
import { isRecord } from '../../harness/kernel/plain.ts';
import type { NetworkOptions } from '../../harness/network/network.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import { knownCheckers } from '../../protocols/index.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import type { Explored } from '../../harness/suite/verbs/explore.ts';
import type { ResultsQuery } from '../../harness/suite/verbs/results.ts';
import type { Row, RowStep } from '../../harness/suite/row.ts';
import { listSteps } from '../../harness/suite/steps.ts';
import type { Measure } from '../../harness/suite/verbs/measure.ts';
import type { Measured, Simulated } from '../../harness/suite/verbs/simulate.ts';
import type { Table } from '../../harness/suite/verbs/table.ts';
import type { Compared, MeasuredComparison } from '../../protocols/comparison/compare.ts';
import { metricNames, type ComparisonOptions } from '../../protocols/comparison/report.ts';
import { goals, type LoneAttacked } from '../../protocols/byzantine-faults/lone-attack.ts';
import type { ViolationCase, ToleranceCase } from '../../protocols/byzantine-faults/wrapper-scenarios.ts';
import type { Attacked, AttackedSizes } from '../../protocols/pbft/threshold/attacks.ts';
import { rowStateProblems } from './row-state.ts';
import {
  advised,
  anything,
  keyOf,
  list,
  nonEmptyList,
  object,
  optional,
  record,
  required,
  union,
  type Context,
  type Fields,
  type Schema,
  type Variants,
} from './schema.ts';

const rule: Schema = advised((value, { path }) =>
  isRecord(value) && ['id', 'name', 'source'].every((key) => typeof value[key] === 'string')
    ? []
    : [
        `${path} is ${value === undefined ? 'undefined' : 'not a rule'}. Use a rule from the protocol's rules.ts in grader/protocols, such as \`raftRules.commitment\`, or write \`{ id, name, source }\`.`,
      ],
);

const positive: Schema = (value, { path, isComputed }) =>
  (typeof value === 'number' && value >= 1) || isComputed ? [] : [`${path} must be a number of at least 1.`];

const checkers: Schema = (value, context) => list(keyOf(knownCheckers()))(value, context);

const state: Schema = (value, { path, stateType }) =>
  stateType && isRecord(value) ? unknownFields(value, [...stateType.fields.keys()], path) : [];

/** Only the first part of a path such as `matchIndex.S3` is known before the run. */
const statePath: Schema = (value, { path, stateType }) => {
  if (typeof value !== 'string') return [`${path} must be the name of a state field.`];
  const [field = ''] = value.split('.');
  return !stateType || stateType.fields.has(field)
    ? []
    : [`${path} names an unknown state field \`${field}\`. ${suggestion(field, [...stateType.fields.keys()])}`];
};

// Table-driven tests, in which each row is one test case

/** `rowStateProblems` checks the fields. */
const stateFields: Schema = (value, { path, isComputed }) =>
  isRecord(value) || isComputed ? [] : [`${path} must be an object with fields of the state.`];

const check: Schema = (value, { path }) =>
  typeof value === 'function'
    ? []
    : [`${path} must be a function that returns undefined to pass, and a message to fail.`];

const call: Schema = object<Call>({
  call: required,
  with: optional(),
  args: optional(),
  resultOf: optional(),
  sets: optional(stateFields),
  on: optional(),
  stateless: optional(),
  atMs: optional(),
  thenMs: optional(),
  isOtherServer: optional(),
  mayWait: optional(),
  defersWrites: optional(),
  timers: optional(),
  catchesError: optional(),
  mutatesResult: optional(),
  hasLargeInput: optional(),
});

/**
 * Whether an expectation checks any value. Objects are matched field by field and `undefined` matches anything, so `{}`
 * and `{ term: undefined }` check none.
 */
function comparesValue(expected: unknown): boolean {
  return isRecord(expected) ? Object.values(expected).some(comparesValue) : expected !== undefined;
}

/** A row must check its return value (`returns`) or final state (`leaves`), or have a custom assertion. */
function expectationProblems(row: Row, { path, isComputed }: Context): readonly string[] {
  const steps = listSteps(row.steps ?? []);
  if (row.steps && steps.flatMap(({ calls }) => calls).length !== row.calls.length)
    return [`${path} has \`steps\` that don't match its \`calls\`. Set both with \`...inSteps(steps)\`.`];
  if (row.check || steps.some((step) => step.check !== undefined)) return [];
  if (comparesValue(row.returns) || comparesValue(row.leaves)) return [];
  if (isComputed && ('returns' in row || 'leaves' in row || row.steps)) return [];
  const advice = row.calls.at(-1)?.catchesError
    ? "`catchesError` only catches the error: add `returns: 'refused'`."
    : 'Add `returns`, `leaves` or `check` (`undefined` matches anything, and `{}` any object). If the calls only have to finish without throwing, write `check: () => undefined`.';
  return [`${path} has no expectation. ${advice}`];
}

const rowStep: Schema = object<RowStep>({ calls: nonEmptyList(call), label: optional(), check: optional(check) });

const rowSteps: Schema = (value, context) =>
  list(rowStep)(typeof value === 'function' ? (value as () => unknown)() : value, context);

const rowFields: Fields<Row> = {
  name: advised(),
  tags: optional(list(required)),
  inputs: optional(record(anything)),
  state: optional(stateFields),
  hasOddState: optional(),
  self: optional(),
  servers: optional(),
  clients: optional(),
  calls: nonEmptyList(call),
  returns: optional(),
  leaves: optional(stateFields),
  check: optional(check),
  steps: optional(rowSteps),
  because: advised(),
  explains: optional(),
  reasons: optional(record(required)),
  shown: optional(),
};

const row: Schema = object<Row>(rowFields, (value, context) => [
  ...rowStateProblems(value, context),
  ...expectationProblems(value, context),
]);

// Conditions

function comparisonProblems(when: FieldCondition, { path, isComputed }: Context): readonly string[] {
  return 'is' in when || when.atLeast !== undefined || when.atMost !== undefined || isComputed
    ? []
    : [`${path} is always true. Add \`is\`, \`atLeast\` or \`atMost\`.`];
}

const whenFields: Fields<FieldCondition> = {
  field: statePath,
  is: optional(),
  atLeast: optional(),
  atMost: optional(),
};
const when: Schema = object<FieldCondition>(whenFields, comparisonProblems);
const condition: Schema = object<Condition>({ node: required, ...whenFields }, comparisonProblems);

// Simulations

const behaviour: Schema = union<Behaviour>({
  silent: {},
  selective: { to: required },
  delay: { byMs: required },
  equivocate: { to: required },
  'forge-ack': {},
  'double-vote': {},
  impersonate: {},
  'bit-flip': {},
  replay: {},
  puppet: {},
});

const clusterFields: Fields<Pick<Scenario, 'name' | 'servers' | 'clients' | 'adversaries' | 'f' | 'start'>> = {
  name: advised(),
  servers: positive,
  clients: optional(),
  adversaries: optional(record(behaviour)),
  f: optional(),
  start: optional(record(state)),
};

const outages: Variants<Outage> = {
  crash: { node: required, afterEffects: optional() },
  pause: { node: required },
  isolate: {
    node: required,
    way: keyOf<Extract<Outage, { do: 'isolate' }>['way']>({ both: true, in: true, out: true }),
  },
};
const outage: Schema = union<Outage>(outages);

const scriptStep: Schema = union<ScriptStep>({
  ...outages,
  restart: { node: required },
  resume: { node: required },
  cut: { links: required },
  heal: {},
  timeout: { node: required, timer: required },
  'slow-disk': { node: required, byMs: required },
  'slow-machine': { node: required, byMs: required },
  connect: { groups: required },
  ask: { node: required, message: anything },
  inject: { from: required, to: required, message: required },
  hold: { from: required, to: required, duplicates: optional() },
  release: {
    order: keyOf<Extract<ScriptStep, { do: 'release' }>['order']>({ 'oldest-first': true, 'newest-first': true }),
    from: optional(),
  },
  wait: { ms: required },
  'free-timers': {},
  until: { all: nonEmptyList(condition), withinMs: required, otherwise: advised(), rule },
  expect: { all: nonEmptyList(condition), otherwise: advised(), rule },
  note: { text: advised() },
});

const faultKind: Schema = keyOf<FaultKind>({
  crash: true,
  'client-crash': true,
  pause: true,
  split: true,
  isolate: true,
  'one-way': true,
  bridge: true,
  flapping: true,
  reboot: true,
  'power-cut': true,
  'random-links': true,
  'slow-disk': true,
  'slow-machine': true,
  election: true,
  retry: true,
});

const scenario: Schema = object<Scenario>({
  ...clusterFields,
  tags: optional(list(required)),
  clockRates: optional(),
  network: optional(
    object<Partial<NetworkOptions>>({
      delayMsMin: optional(),
      delayMsMax: optional(),
      loss: optional(),
      duplication: optional(),
      late: optional(),
      lateMsMax: optional(),
    }),
  ),
  disk: optional(object<Partial<DiskOptions>>({ writeMsMin: optional(), writeMsMax: optional() })),
  machine: optional(object<Partial<MachineOptions>>({ workMsMin: optional(), workMsMax: optional() })),
  situations: optional(list(object<Situation>({ text: advised(), isReached: required }))),
  manualTimers: optional(),
  script: optional(list(scriptStep)),
  faults: optional(
    object<NonNullable<Scenario['faults']>>({
      kinds: list(faultKind),
      episodes: required,
      independent: optional(),
      forMs: required,
    }),
  ),
  workload: optional(object<Workload>({ burst: optional(positive), everyMs: required, command: required })),
  reactions: optional(),
  search: optional(),
  settleWithinMs: optional(),
  mustAnswer: optional(),
  idle: optional(
    object<IdleEnding>({
      outage: optional(outage),
      busyMs: required,
      laterOutage: optional(outage),
      quietMs: required,
    }),
  ),
  stabilizes: optional(),
  messageLimitFactor: optional(positive),
});

function simulationProblems(
  { scenario: { name, script = [], faults, reactions, search, settleWithinMs, idle }, checkers }: Simulated,
  { path, isComputed }: Context,
): readonly string[] {
  if (isComputed) return [];
  if (idle && settleWithinMs === undefined)
    return [`${path} ends idle in “${name}”, but sets no time limit for converging. Add \`settleWithinMs\`.`];
  if (settleWithinMs !== undefined || script.some((step) => step.do === 'until' || step.do === 'expect')) return [];
  if (script.length === 0 && !faults && !reactions && !search)
    return [`${path} runs nothing in “${name}”. Add a \`script\`, \`faults\` or \`settleWithinMs\`.`];
  return checkers.length > 0
    ? []
    : [
        `${path} has no expectation in “${name}”. Add \`checkers\`, an \`until\` or \`expect\` step, or \`settleWithinMs\`.`,
      ];
}

const measure: Schema = object<Measure>({ label: advised(), unit: optional(keyOf({ ms: true })), of: required });

const simulatedFields: Fields<Simulated> = { scenario, checkers, seeds: positive };
const toleranceFields: Fields<ToleranceCase> = { scenario, rule, seeds: positive };

// Model checking

const allowance: Fields<Allowance> = {
  nodes: optional(),
  when: optional(list(when)),
  times: optional(),
  per: optional(statePath),
};

const possibility: Schema = union<Possibility>({
  fire: { timer: required, ...allowance },
  ask: { message: anything, ...allowance },
  inject: { from: required, to: required, message: required, ...allowance },
  crash: allowance,
  restart: allowance,
});

const setupStep: Schema = union<SetupStep>({
  fire: { node: required, timer: required },
  ask: { node: required, message: anything },
  inject: { from: required, to: required, message: required },
  crash: { node: required },
  restart: { node: required },
  deliver: { among: optional(), until: optional(condition) },
});

const explore: Schema = object<Explored>(
  {
    ...clusterFields,
    lies: optional(list(object<ForgedMessage>({ from: required, to: optional(), message: required }))),
    setup: optional(list(setupStep)),
    setupAgoMs: optional(),
    network: keyOf<Explored['network']>({ reordering: true, immediate: true }),
    may: list(possibility),
    anyTimerBut: optional(),
    goals: optional(list(object<Goal>({ node: required, when: nonEmptyList(when), otherwise: advised(), rule }))),
    stale: optional(list(object<Stale>({ fields: required, unless: when }))),
    statesMax: advised(positive),
    runsMax: optional(positive),
    checkers,
  },
  (model, { path }) =>
    model.checkers.length > 0 || model.goals?.length
      ? []
      : [`${path} has no expectation. Add \`checkers\` or \`goals\`.`],
);

const checkedComparison = object<Compared>({
  name: advised(),
  rule,
  looksAt: nonEmptyList(
    keyOf<Compared['looksAt'][number]>({
      runs: true,
      steady: true,
      change: true,
      figures: true,
      proxies: true,
      claims: true,
    }),
  ),
  n: nonEmptyList(positive),
  workload: object<Compared['workload']>({ entries: required, everyMs: required }),
  loss: required,
  uncommitted: required,
  seedOffsets: optional(),
  seeds: positive,
});

const measuredComparison = object<MeasuredComparison>({
  name: advised(),
  options: object<ComparisonOptions>({
    n: positive,
    workload: required,
    faults: required,
    seeds: nonEmptyList(required),
  }),
  measures: nonEmptyList(
    object<MeasuredComparison['measures'][number]>({
      label: advised(),
      unit: optional(keyOf({ ms: true })),
      metric: keyOf(Object.fromEntries(metricNames.map((name) => [name, true]))),
    }),
  ),
});

/** The schema of the first argument of each verb (a function exported by `#harness/suite`). */
export const verbSchemas = {
  table: object<Table>({ rule, rows: nonEmptyList(row), once: optional() }),
  results: object<ResultsQuery<object>>(
    {
      rule,
      state: optional(stateFields),
      hasOddState: optional(),
      self: optional(),
      servers: optional(),
      calls: list(call),
    },
    rowStateProblems,
  ),
  simulate: object<Measured>({ ...simulatedFields, measures: optional(nonEmptyList(measure)) }, (simulated, context) =>
    simulated.measures ? [] : simulationProblems(simulated, context),
  ),
  simulateAll: object<Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] }>(
    { scenarios: nonEmptyList(scenario), checkers, seeds: positive },
    ({ scenarios, ...rest }, context) =>
      scenarios.flatMap((one) => simulationProblems({ scenario: one, ...rest }, context)),
  ),
  traces: object<Simulated>(simulatedFields),
  explore,
  // `played` replays a schedule that `grade play` recorded, so its fields need no check for typos.
  played: required,
  compare: (value: unknown, context: Context) =>
    (isRecord(value) && 'measures' in value ? measuredComparison : checkedComparison)(value, context),
  loneAttack: object<LoneAttacked>({
    goal: keyOf<LoneAttacked['goal']>({ ES: true, LC: true, AGREE: true }),
    rule,
    seeds: positive,
  }),
  expectViolation: nonEmptyList(object<ViolationCase>({ breaks: keyOf(goals), ...toleranceFields })),
  expectTolerance: nonEmptyList(object<ToleranceCase>(toleranceFields)),
  attacks: object<Attacked>({
    rule,
    rows: nonEmptyList(object<AttackedSizes>({ n: required, f: required, quorum: required, because: advised() })),
  }),
} satisfies Record<string, Schema>;
