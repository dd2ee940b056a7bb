import { splitProblem, type Problem as RowProblem } from '../../../harness/suite/problem.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { countProxies } from '../helpers/benchmark.ts';
import { stacks, type Stack } from '../lab.ts';
import { metricNames, proxyMetrics, type Figure, type MetricName, type Report } from '../report.ts';
import { countingErrors } from './counting-errors.ts';
import { formatMetric, isClose, meanOf, medianOf, spreadOf } from './numbers.ts';
import { specKey, type CompletedRuns, type ParsedTrace } from './parse-trace.ts';
import { metricOf } from './recount.ts';
import type { Problem } from './report-problem.ts';
import { stackNames } from './stacks.ts';

/** Checks each mean, median and spread against its samples. */
export function checkFigures({ stacks: byStack }: Report): readonly Problem[] {
  return stacks.flatMap((stack) =>
    metricNames.flatMap((name) => checkFigure(stack, name, byStack[stack].metrics[name])),
  );
}

function checkFigure(stack: Stack, metric: MetricName, { samples, by, value, spread }: Figure): readonly Problem[] {
  const name = `${metric} of ${stackNames[stack]}`;
  const problem = (
    field: keyof Figure,
    got: RowProblem | string,
    expected: string,
    because: string,
  ): readonly Problem[] => [
    {
      aspect: 'figures',
      name,
      wrong: wrong.result('stacks', stack, 'metrics', metric, field),
      ...splitProblem(got),
      expected,
      because,
    },
  ];
  const correct = by === 'mean' ? meanOf(samples) : medianOf(samples);
  if (!isClose(value, correct)) {
    const isOfFirstRun = isClose(value, samples[0] ?? NaN);
    const suffix = isOfFirstRun ? ' (the value of the first run)' : '';
    return problem(
      'value',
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
          'spread',
          'a mean without its spread',
          `the spread ${expected}`,
          "A mean alone doesn't say how much the runs differ.",
        );
  if (isClose(spread[0], least) && isClose(spread[1], greatest)) return [];
  return problem(
    'spread',
    `spread ${spread.map(formatMetric).join(' to ')}`,
    expected,
    'The spread is the smallest and the largest sample.',
  );
}

const ROUNDING_TOLERANCE = 0.006;
const MIN_RUNS_TO_EXPLAIN = 3;

/** Checks each sample against the grader's measurement of the same trace. */
export function checkSamples(
  { stacks: byStack }: Report,
  stack: Stack,
  completedRuns: CompletedRuns,
): readonly Problem[] {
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
        wrong: wrong.result('stacks', stack, 'metrics', name, 'samples'),
        expected: expected ?? '',
        because: 'Each sample must match the trace of its run.',
      },
    ];
  });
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

/** Checks the proxy metrics: indirect measures of understandability, such as the number of message types. */
export function checkProxies(
  { stacks: byStack }: Report,
  stack: Stack,
  completedRuns: CompletedRuns,
): readonly Problem[] {
  const { runs, proxies } = byStack[stack];
  const parsedTraces = runs.flatMap((run) => completedRuns.get(specKey(run)) ?? []);
  if (parsedTraces.length < runs.length || runs.length === 0) return [];
  const correct = countProxies(parsedTraces.map(({ trace }) => trace));
  const because = "Each proxy must match the traces of the stack's runs.";
  return proxyMetrics
    .filter((name) => proxies[name] !== correct[name])
    .map((name) => ({
      aspect: 'proxies',
      name: `${name} of ${stackNames[stack]}`,
      wrong: wrong.result('stacks', stack, 'proxies', name),
      got: formatMetric(proxies[name]),
      expected: formatMetric(correct[name]),
      because,
    }));
}
