import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import { stacks, type RunSpec, type Stack } from '../lab.ts';
import {
  metricNames,
  proxyMetrics,
  type Claim,
  type ComparisonOptions,
  type Figure,
  type MetricName,
  type Relation,
  type Report,
} from '../report.ts';
import { countingErrors } from './counting-errors.ts';
import type { ParsedTrace } from './parse-trace.ts';
import { meanOf, recount, recountProxies } from './recount.ts';
import { splitProblem, type Mismatch, type Problem as RowProblem } from '../../../harness/suite/problem.ts';

/** A category of report checks. Each test checks only some categories, so one mistake doesn't fail every test. */
export type Aspect = 'runs' | 'steady' | 'change' | 'figures' | 'proxies' | 'claims';

/** An error in a report. */
export interface Problem {
  readonly aspect: Aspect;
  /** The location in the report, such as `change.messages of Raft`. */
  readonly name: string;
  readonly got: string;
  readonly mismatch?: Mismatch;
  readonly expected: string;
  /** A one-sentence explanation. */
  readonly because: string;
}

export const stackNames: Readonly<Record<Stack, string>> = { raft: 'Raft', 'multi-paxos': 'Multi-Paxos' };

/** The runs simulated for the submission, keyed by `specKey`. */
export type CompletedRuns = ReadonlyMap<string, ParsedTrace>;

export const specKey = (spec: unknown): string => canonicalText(spec);

/**
 * Returns every problem in a submitted report that compares the two stacks, Raft and Multi-Paxos. The report must have
 * passed `findShapeError`.
 */
export function findReportProblems(
  report: Report,
  options: ComparisonOptions,
  completedRuns: CompletedRuns,
): readonly Problem[] {
  return [
    ...checkRuns(report, options, completedRuns),
    ...stacks.flatMap((stack) => checkSamples(report, stack, completedRuns)),
    ...checkFigures(report),
    ...stacks.flatMap((stack) => checkProxies(report, stack, completedRuns)),
    ...checkClaims(report),
  ];
}

// Checks that the listed runs were simulated, match the options, and use equal conditions for both stacks.

function checkRuns(
  { stacks: byStack }: Report,
  { n, workload, faults, seeds }: ComparisonOptions,
  completedRuns: CompletedRuns,
): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (name: string, got: RowProblem | string, expected: string, because: string): void =>
    void problems.push({ aspect: 'runs', name, ...splitProblem(got), expected, because });
  const { raft, 'multi-paxos': multiPaxos } = byStack;
  for (const stack of stacks) {
    const { runs } = byStack[stack];
    const invented = runs.find((run) => run.stack !== stack || !completedRuns.has(specKey(run)));
    if (invented) {
      const got = {
        kind: 'invented-run',
        message: `a run that lab.run did not return for this stack: ${canonicalText(invented)}`,
      };
      add(
        `runs of ${stackNames[stack]}`,
        got,
        'only specs of traces that lab.run returned',
        'Every number must come from a real call to lab.run.',
      );
    }
    const other = runs.find((run) => !isEqual([run.n, run.workload, run.faults], [n, workload, faults]));
    if (other) {
      const [got, expected] = [other, { n, workload, faults }].map((one) =>
        canonicalText([one.n, one.workload, one.faults]),
      ) as [string, string];
      add(
        `n, workload and faults of ${stackNames[stack]}’s runs`,
        { kind: 'options-not-followed', message: got },
        expected,
        'Every run must use the n, workload and faults given in the options.',
      );
    }
    const missingSeeds = seeds.filter((seed) => !runs.some((run) => run.seed === seed));
    if (missingSeeds.length > 0) {
      const got = {
        kind: 'missing-seeds',
        message: `${seeds.length - missingSeeds.length} of ${seeds.length} seeds; no run with seed ${missingSeeds.join(', ')}`,
        details: { used: seeds.length - missingSeeds.length },
      };
      add(
        `seeds of ${stackNames[stack]}’s runs`,
        got,
        `a run for each seed: ${seeds.join(', ')}`,
        'A result from a single seed may be due to chance.',
      );
    }
  }
  const at = raft.runs.findIndex((run, i) => !isEqual(conditionsOf(run), conditionsOf(multiPaxos.runs[i])));
  if (at >= 0) {
    const because =
      'Both stacks must run under the same conditions. Otherwise the conditions could explain any difference.';
    add(
      'conditions of the two stacks',
      describeDifference(raft.runs[at], multiPaxos.runs[at]),
      'the same for both stacks, run by run',
      because,
    );
  } else if (raft.runs.length !== multiPaxos.runs.length) {
    const got = `${raft.runs.length} runs of Raft and ${multiPaxos.runs.length} of Multi-Paxos`;
    add(
      'conditions of the two stacks',
      got,
      'the same number of runs for both stacks',
      'The stacks are compared run by run.',
    );
  }
  return problems;
}

/** Returns the spec without its `stack` field. */
function conditionsOf(run: RunSpec | undefined): unknown {
  if (!run) return undefined;
  const { stack: _stack, ...rest } = run;
  return rest;
}

function describeDifference(raft: RunSpec | undefined, multiPaxos: RunSpec | undefined): RowProblem | string {
  if (!raft || !multiPaxos) return 'a run of one stack has no matching run in the other stack';
  const [one, other] = [fieldsOf(raft), fieldsOf(multiPaxos)];
  const differing = Object.keys(one).filter((field) => !isEqual(one[field], other[field]));
  const parts = differing.map(
    (field) => `${field} ${canonicalText(one[field])} for Raft, ${canonicalText(other[field])} for Multi-Paxos`,
  );
  return {
    kind: 'unequal-conditions',
    message: parts.join('; '),
    details: { beyondSeed: differing.some((field) => field !== 'seed') },
  };
}

function fieldsOf({ n, seed, workload, faults, tuning }: RunSpec): Readonly<Record<string, unknown>> {
  return { n, seed, ...workload, ...faults, ...tuning };
}

// Checks each sample against the grader's measurement of the same trace.

function checkSamples({ stacks: byStack }: Report, stack: Stack, completedRuns: CompletedRuns): readonly Problem[] {
  const { runs, metrics } = byStack[stack];
  const parsedTraces = runs.map((run) => completedRuns.get(specKey(run)));
  return metricNames.flatMap((name): Problem[] => {
    const { samples } = metrics[name];
    const correct = parsedTraces.map((parsed) => parsed && metricOf(parsed, name));
    // Skip runs that were never simulated; `checkRuns` reports them.
    const isRight =
      samples.length === runs.length &&
      samples.every((sample, i) => correct[i] === undefined || isClose(sample, correct[i]));
    if (isRight) return [];
    const aspect = name.startsWith('steady.') ? 'steady' : 'change';
    const [got, expected] = [samples, correct].map((numbers) => numbers.map(formatMetric).join(', '));
    // With few runs, a counting error could match by coincidence.
    const cause = runs.length < MIN_RUNS_TO_EXPLAIN ? undefined : explainMismatch(name, samples, correct, parsedTraces);
    return [
      {
        aspect,
        name: `${name} of ${stackNames[stack]}`,
        ...splitProblem({
          kind: cause?.kind ?? 'wrong-samples',
          message: `${got}${cause ? ` (${cause.message})` : ''}`,
          details: { metric: name, startsAtZero: samples[0] === 0 },
        }),
        expected: expected ?? '',
        because: 'Each sample must match the trace of its run.',
      },
    ];
  });
}

export function metricOf(parsed: ParsedTrace, name: MetricName): number {
  const [phase, metric] = name.split('.') as ['steady' | 'change', string];
  return (recount(parsed)[phase] as Readonly<Record<string, number>>)[metric] ?? NaN;
}

/** Returns the likely cause of wrong samples, or undefined if none is recognized. */
function explainMismatch(
  name: MetricName,
  samples: readonly number[],
  correct: readonly (number | undefined)[],
  parsedTraces: readonly (ParsedTrace | undefined)[],
): RowProblem | undefined {
  if (samples.length !== parsedTraces.length)
    return { kind: 'wrong-samples', message: `${samples.length} numbers for ${parsedTraces.length} runs` };
  const found = countingErrors.find(({ compute }) =>
    matchesOneVariant(
      samples,
      parsedTraces.map((parsed) => (parsed ? (compute(parsed)[name] ?? []) : [])),
    ),
  );
  if (found) return { kind: found.kind, message: found.description };
  if (isReordered(samples, correct))
    return { kind: 'wrong-samples', message: 'the right numbers, but not in the order of `runs`' };
  const isConstant = (numbers: readonly (number | undefined)[]): boolean =>
    numbers.every((number) => number === numbers[0]);
  if (isConstant(samples) && !isConstant(correct))
    return { kind: 'constant-samples', message: 'the same number for every run, although the runs differ' };
  return samples.every((sample, i) => Math.abs(sample - (correct[i] ?? sample)) <= ROUNDING_TOLERANCE)
    ? { kind: 'wrong-samples', message: 'rounded' }
    : undefined;
}

function isReordered(samples: readonly number[], correct: readonly (number | undefined)[]): boolean {
  const sorted = (numbers: readonly (number | undefined)[]): readonly number[] =>
    numbers.map((number) => number ?? NaN).sort((a, b) => a - b);
  const sortedCorrect = sorted(correct);
  return samples.length > 1 && sorted(samples).every((sample, i) => isClose(sample, sortedCorrect[i] ?? NaN));
}

/** Whether one counting variant explains every sample. `variants[i][v]` is the result of variant `v` for run `i`. */
function matchesOneVariant(samples: readonly number[], variants: readonly (readonly number[])[]): boolean {
  return (variants[0] ?? []).some((_, variant) =>
    samples.every((sample, i) => isClose(sample, variants[i]?.[variant] ?? NaN)),
  );
}

const ROUNDING_TOLERANCE = 0.006;
const MIN_RUNS_TO_EXPLAIN = 3;

export function isClose(a: number, b: number): boolean {
  return Math.abs(a - b) <= 1e-6 * Math.max(1, Math.abs(a), Math.abs(b));
}

export function formatMetric(number: number | undefined): string {
  if (number === undefined) return '?';
  return Number.isInteger(number) ? String(number) : number.toFixed(3);
}

// Checks each mean, median and spread against its samples.

function checkFigures({ stacks: byStack }: Report): readonly Problem[] {
  return stacks.flatMap((stack) =>
    metricNames.flatMap((name) => checkFigure(`${name} of ${stackNames[stack]}`, byStack[stack].metrics[name])),
  );
}

function checkFigure(name: string, { samples, by, value, spread }: Figure): readonly Problem[] {
  const problem = (got: RowProblem | string, expected: string, because: string): readonly Problem[] => [
    { aspect: 'figures', name, ...splitProblem(got), expected, because },
  ];
  const correct = by === 'mean' ? meanOf(samples) : medianOf(samples);
  if (!isClose(value, correct)) {
    const isOfFirstRun = isClose(value, samples[0] ?? NaN);
    const suffix = isOfFirstRun ? ' (the value of the first run)' : '';
    return problem(
      { kind: 'wrong-average', message: `${by} ${formatMetric(value)}${suffix}`, details: { isOfFirstRun } },
      formatMetric(correct),
      `That is the ${by} of ${samples.map(formatMetric).join(', ')}.`,
    );
  }
  const [least, greatest] = spreadOf(samples);
  const expected = `${formatMetric(least)} to ${formatMetric(greatest)}`;
  if (!spread)
    return by === 'median'
      ? []
      : problem(
          'a mean without its spread',
          `the spread ${expected}`,
          'A mean alone doesn’t say how much the runs differ.',
        );
  if (isClose(spread[0], least) && isClose(spread[1], greatest)) return [];
  return problem(
    `spread ${spread.map(formatMetric).join(' to ')}`,
    expected,
    'The spread is the smallest and the largest sample.',
  );
}

function spreadOf(samples: readonly number[]): readonly [number, number] {
  return [Math.min(...samples), Math.max(...samples)];
}

function medianOf(samples: readonly number[]): number {
  const sorted = [...samples].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1
    ? (sorted[middle] ?? NaN)
    : ((sorted[middle - 1] ?? NaN) + (sorted[middle] ?? NaN)) / 2;
}

/** Checks the proxy metrics: indirect measures of understandability, such as the number of message types. */
function checkProxies({ stacks: byStack }: Report, stack: Stack, completedRuns: CompletedRuns): readonly Problem[] {
  const { runs, proxies } = byStack[stack];
  const parsedTraces = runs.flatMap((run) => completedRuns.get(specKey(run)) ?? []);
  if (parsedTraces.length < runs.length || runs.length === 0) return [];
  const correct = recountProxies(parsedTraces.map(({ trace }) => trace));
  const because = 'Each proxy must match the traces of the stack’s runs.';
  return proxyMetrics
    .filter((name) => proxies[name] !== correct[name])
    .map((name) => ({
      aspect: 'proxies',
      name: `${name} of ${stackNames[stack]}`,
      got: formatMetric(proxies[name]),
      expected: formatMetric(correct[name]),
      because,
    }));
}

// Checks that the claims cover both phases and follow from the samples.

function checkClaims({ stacks: byStack, claims }: Report): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (name: string, got: RowProblem | string, expected: string, because: string): void =>
    void problems.push({ aspect: 'claims', name, ...splitProblem(got), expected, because });
  for (const phase of ['steady', 'change'] as const) {
    if (claims.some(({ metric }) => metric.startsWith(`${phase}.`))) continue;
    add(
      `claims about ${phase} metrics`,
      'none',
      'at least one',
      'The report needs a claim about the steady state and a claim about the leader change.',
    );
  }
  for (const [i, claim] of claims.entries()) {
    const name = `claim about ${claim.metric}`;
    if (claims.findIndex(({ metric }) => metric === claim.metric) < i)
      add(name, 'more than one claim', 'one', 'The report may make only one claim about each metric.');
    const isProxy = claim.metric.startsWith('proxies.');
    const isProxyBecause =
      'A claim about a proxy metric must have isProxy true. A claim about a measurement must have isProxy false.';
    if (claim.isProxy !== isProxy) add(name, `isProxy ${claim.isProxy}`, `isProxy ${isProxy}`, isProxyBecause);
    const correct = relationOf(claim, byStack);
    if (claim.raftIs === correct.relation || claim.raftIs === correct.exact) continue;
    add(
      name,
      {
        kind: 'wrong-claim',
        message: `raftIs '${claim.raftIs}'${describeSupport(claim.raftIs, correct)}`,
        details: {
          fitsFirstRun: claim.raftIs === correct.inFirstRun,
          fitsAverages: claim.raftIs === correct.byAverage,
        },
      },
      `'${correct.relation}': ${correct.data}`,
      claim.raftIs === 'same'
        ? "Claim 'same' only if the two samples are equal in every run. Even a small difference counts."
        : 'A claim must be based on all runs.',
    );
  }
  return problems;
}

/** How Raft compares with Multi-Paxos on one metric. `relation` covers all runs. */
interface TrueRelations {
  readonly relation: Relation;
  /** Like `relation`, but without tolerance for floating-point error. */
  readonly exact: Relation;
  readonly inFirstRun: Relation;
  readonly byAverage: Relation;
  readonly data: string;
}

/** Names the subsets of the data that are known to support a wrong claim, in parentheses. */
function describeSupport(relation: Relation, { inFirstRun, byAverage }: TrueRelations): string {
  const subsets = [
    ...(relation === inFirstRun ? ['the first run'] : []),
    ...(relation === byAverage ? ['the means or medians'] : []),
  ];
  return subsets.length > 0 ? ` (true of ${subsets.join(' and of ')})` : '';
}

function relationOf({ metric }: Claim, { raft, 'multi-paxos': multiPaxos }: Report['stacks']): TrueRelations {
  const name = metric.replace('proxies.', '') as (typeof proxyMetrics)[number];
  const figureOf = ({ proxies, metrics }: Report['stacks'][Stack]): Pick<Figure, 'samples' | 'value'> =>
    metric.startsWith('proxies.') ? { samples: [proxies[name]], value: proxies[name] } : metrics[metric as MetricName];
  const [one, other] = [figureOf(raft), figureOf(multiPaxos)];
  return {
    relation: relationBetween(one.samples, other.samples),
    exact: relationBetween(one.samples, other.samples, (a, b) => a === b),
    inFirstRun: relationBetween(one.samples.slice(0, 1), other.samples.slice(0, 1)),
    byAverage: relationBetween([one.value], [other.value]),
    data: `Raft ${one.samples.map(formatMetric).join(', ')}; Multi-Paxos ${other.samples.map(formatMetric).join(', ')}`,
  };
}

/** Compares Raft's samples with Multi-Paxos's, run by run. */
export function relationBetween(raft: readonly number[], multiPaxos: readonly number[], isSame = isClose): Relation {
  const differences = raft.map((number, i) =>
    isSame(number, multiPaxos[i] ?? NaN) ? 0 : number - (multiPaxos[i] ?? NaN),
  );
  if (differences.every((difference) => difference === 0)) return 'same';
  if (differences.every((difference) => difference < 0)) return 'less';
  return differences.every((difference) => difference > 0) ? 'more' : 'mixed';
}
