import type { Lab, RunTrace, Stack, Tuning } from '../lab.ts';
import { meanOf, spreadOf } from '../lab/numbers.ts';
import {
  metricNames,
  proxyMetrics,
  type ComparisonOptions,
  type Figure,
  type Measures,
  type MetricName,
  type StackReport,
  type Claim,
  type Relation,
  type Report,
} from '../report.ts';
import { hasField } from './has-field.ts';

/** Runs one stack of task 15 with each seed. Reports the mean of each of `measure`'s metrics, and the proxies. */
export async function benchmarkStack(
  stack: Stack,
  options: ComparisonOptions & { readonly tuning?: Partial<Tuning> },
  lab: Lab,
  measure: (trace: RunTrace) => Measures,
): Promise<StackReport> {
  if (!hasField(options, 'seeds') || !hasField(lab, 'run') || typeof measure !== 'function')
    throw new TypeError('benchmarkStack got a wrong argument. Call benchmarkStack(stack, options, lab, measure).');
  const { seeds, ...conditions } = options;
  const traces = await Promise.all(seeds.map((seed) => lab.run({ ...conditions, seed, stack })));
  const measured = traces.map((trace) => measure(trace));
  const figures = metricNames.map((name): [MetricName, Figure] => {
    const samples = measured.map((measures) => metricIn(measures, name));
    return [name, { samples, by: 'mean', value: meanOf(samples), spread: spreadOf(samples) }];
  });
  return {
    runs: traces.map(({ spec }) => spec),
    metrics: Object.fromEntries(figures) as StackReport['metrics'],
    proxies: countProxies(traces),
  };
}

export function metricIn(measures: Measures, name: MetricName): number {
  const [phase, metric] = name.split('.') as ['steady' | 'change', string];
  return (measures[phase] as Readonly<Record<string, number>> | undefined)?.[metric] ?? NaN;
}

/** Computes indirect measures of how hard a protocol is to understand, over all its runs. */
export function countProxies(traces: readonly RunTrace[]): StackReport['proxies'] {
  const types = new Set<string>();
  const handlers = new Set<string>();
  for (const { events } of traces) {
    for (const event of events) {
      if (event.kind === 'sent' && !event.request) types.add((event.message as { readonly type: string }).type);
      if (event.kind === 'handled') handlers.add(`${event.what} ${event.name}`);
    }
  }
  return { messageTypes: types.size, durableFields: traces[0]?.durableFields.length ?? 0, handlers: handlers.size };
}

/** One metric in the two runs of one seed. */
export interface SamplePair {
  readonly raft: number;
  readonly multiPaxos: number;
}

const SENTENCES: Readonly<Record<Relation, string>> = {
  less: 'Raft has less in every run.',
  more: 'Raft has more in every run.',
  same: 'the two have the same in every run.',
  mixed: 'the result depends on the run.',
};

/**
 * Assembles task 15's report. With `relationOf`, it has a claim about each metric and proxy. That function gets a
 * pair for each seed, or a single pair for a proxy.
 */
export function buildReport(
  raft: StackReport,
  multiPaxos: StackReport,
  relationOf?: (pairs: SamplePair[]) => Relation,
): Report {
  if (!hasField(raft, 'metrics') || !hasField(multiPaxos, 'metrics'))
    throw new TypeError('buildReport needs the results of both stacks. Get each with `await benchmarkStack(…)`.');
  const stacks = { raft, 'multi-paxos': multiPaxos };
  if (!relationOf) return { stacks, claims: [] };
  const claim = (metric: Claim['metric'], ofRaft: readonly number[], ofMultiPaxos: readonly number[]): Claim => {
    const raftIs = relationOf(ofRaft.map((sample, i) => ({ raft: sample, multiPaxos: ofMultiPaxos[i] ?? NaN })));
    return { metric, raftIs, text: `${metric}: ${SENTENCES[raftIs]}`, isProxy: metric.startsWith('proxies.') };
  };
  const claims = [
    ...metricNames.map((name) => claim(name, raft.metrics[name].samples, multiPaxos.metrics[name].samples)),
    ...proxyMetrics.map((name) => claim(`proxies.${name}`, [raft.proxies[name]], [multiPaxos.proxies[name]])),
  ];
  return { stacks, claims };
}
