import type { Reproducer } from '../cause/trials.ts';
import type { CaseLog, FailedTest } from './case-log.ts';
import type { Experiments } from './experiments.ts';
import type { Sample } from './find-repairs.ts';

/** The budget, in node steps, for running the sampled table rows once. */
const SAMPLE_WORK = 1500;
const FAILING_ROWS_MAX = 12;
const PASSING_ROWS_MAX = 120;
/** The failing row's neighbours are the most similar to it, and so the best at refuting a repair. */
const NEARBY_ROWS = 12;
/** How many passing and failing runs are sampled, and their greatest length. */
const SHORT_RUNS = { count: 3, events: 300 } as const;

/** Picks table rows from all over the suites, preferring those that call the faulty function, and a few short runs. */
export async function drawSample(experiments: Experiments, cases: CaseLog, test: FailedTest): Promise<Sample> {
  const rows = cases.rows.toSorted((a, b) => a.testIndex - b.testIndex);
  const name = test.failure.cause?.function;
  const position = rows.findIndex(({ reproduce }) => reproduce === test.reproduce);
  const nearby = position < 0 ? [] : rows.slice(Math.max(0, position - NEARBY_ROWS), position + NEARBY_ROWS);
  const draw = async (hasPassed: boolean, count: number): Promise<readonly Reproducer[]> => {
    const all = rows.filter((row) => row.hasPassed === hasPassed);
    const related = all.filter(({ calls }) => calls.some(({ call }) => call === name));
    const others = hasPassed || related.length === 0 ? spread(all, count) : [];
    const limit = experiments.work + SAMPLE_WORK;
    const drawn: Reproducer[] = [];
    for (const { reproduce } of new Set([
      ...related.filter((row) => nearby.includes(row)),
      ...spread(related, count),
      ...others,
    ])) {
      if (drawn.length === count || experiments.work > limit) break;
      const { outcome } = await experiments.baseline(reproduce);
      if ((outcome.failure === undefined) === hasPassed) drawn.push(reproduce);
    }
    return drawn;
  };
  return {
    failing: [...(await draw(false, FAILING_ROWS_MAX)), ...(test.failure.rows ? [] : otherShortRuns(cases, test))],
    passing: [...(await draw(true, PASSING_ROWS_MAX)), ...(await drawPassedRuns(experiments, cases))],
  };
}

/** A change that merely stops the node from making progress may break no table row, but it breaks these runs. */
async function drawPassedRuns(experiments: Experiments, { passedRuns }: CaseLog): Promise<readonly Reproducer[]> {
  const drawn: Reproducer[] = [];
  const short = passedRuns.filter(({ events }) => events <= SHORT_RUNS.events);
  for (const { reproduce } of spread(short, SHORT_RUNS.count))
    if ((await experiments.baseline(reproduce)).outcome.failure === undefined) drawn.push(reproduce);
  return drawn;
}

function otherShortRuns({ failedTests }: CaseLog, test: FailedTest): readonly Reproducer[] {
  return failedTests
    .filter((other) => other !== test && (other.failure.events ?? Infinity) <= SHORT_RUNS.events)
    .slice(0, SHORT_RUNS.count)
    .map(({ reproduce }) => reproduce);
}

/** Returns at most `count` evenly spaced items. */
function spread<T>(items: readonly T[], count: number): readonly T[] {
  return items.filter((_, i) => (i * count) % items.length < count);
}
