import { splitProblem, type Problem as RowProblem } from '../../../harness/suite/problem.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { stacks, type Stack } from '../lab.ts';
import { metricNames, type Figure, type MetricName, type Report } from '../report.ts';
import { formatMetric, isClose, meanOf, medianOf, spreadOf } from './numbers.ts';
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
