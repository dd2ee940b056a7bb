import type { Stack } from '../lab.ts';
import { proxyMetrics, type Claim, type Figure, type MetricName, type Relation, type Report } from '../report.ts';
import { formatMetric, isClose } from './numbers.ts';
import { problemAdder, type Problem } from './report-problem.ts';

/** Checks that the claims cover both phases and follow from the samples. */
export function checkClaims(report: Report): readonly Problem[] {
  const { stacks: byStack, claims } = report;
  const problems: Problem[] = [];
  const add = problemAdder(problems, 'claims', 'claims');
  for (const phase of ['steady', 'change'] as const) {
    if (claims.some(({ metric }) => metric.startsWith(`${phase}.`))) continue;
    add(
      `claims about ${phase} metrics`,
      [],
      'none',
      'at least one',
      'The report needs a claim about the steady state and a claim about the leader change.',
    );
  }
  for (const [i, claim] of claims.entries()) {
    const name = `claim about ${claim.metric}`;
    if (claims.findIndex(({ metric }) => metric === claim.metric) < i)
      add(name, [i], 'more than one claim', 'one', 'The report may make only one claim about each metric.');
    const isProxy = claim.metric.startsWith('proxies.');
    const isProxyBecause =
      'A claim about a proxy metric must have isProxy true. A claim about a measurement must have isProxy false.';
    if (claim.isProxy !== isProxy)
      add(name, [i, 'isProxy'], `isProxy ${claim.isProxy}`, `isProxy ${isProxy}`, isProxyBecause);
    const correct = relationOf(claim, byStack);
    if (claim.raftIs === correct.relation || claim.raftIs === correct.exact) continue;
    add(
      name,
      [i, 'raftIs'],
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
