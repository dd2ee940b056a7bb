import type { IdleEnding, Outage, Scenario } from '../../cluster/scenario.ts';
import type { FaultKind, FaultTarget } from '../../fault-injection/fault-schedule.ts';
import type { Random } from '../../kernel/random.ts';
import type { Simulated } from '../verbs/simulate.ts';
import { drawConfiguration, simulationOf, type Configuration, type ConfigurationSpace } from './space.ts';

// Some protocols define no convergence. Single-decree Paxos informs only a majority, and PBFT would need state
// transfer. Tendermint's runs already end with every decision. The lock service leaves replication to the reference.

const isolate = (node: FaultTarget): Outage => ({ do: 'isolate', node, way: 'both' });
const crash = (node: FaultTarget): Outage => ({ do: 'crash', node });

const fixedEndings: readonly IdleEnding[] = [
  // Only the last command's outcome remains to be spread.
  { busyMs: 100, quietMs: 0 },
  // The last commands are lost on their way, too briefly for an election.
  { outage: isolate('leader'), busyMs: 60, quietMs: 15 },
  // The leader that a follower has missed must repair it.
  { outage: crash('follower'), busyMs: 800, quietMs: 100 },
  // A new leader must find out that a follower is behind. The old one crashes, or it might repair the follower first.
  { outage: isolate('follower'), busyMs: 800, laterOutage: crash('leader'), quietMs: 100 },
  // A former leader returns with entries that were never committed.
  { outage: isolate('leader'), busyMs: 600, quietMs: 100 },
];

/** Long enough to elect a leader and commit a command. */
const WARM_UP_MS = 400;

/**
 * Builds a few short runs of one configuration that end idle, for `simulateAll`. The space must allow crashes and
 * partitions.
 *
 * This works for Raft, membership, Multi-Paxos and Viewstamped Replication; see `protocols/<name>/convergence.ts`. It
 * also works for `whole-raft`, whose servers must reach the leader's term and apply as much as it has.
 */
export function idleRuns(
  space: ConfigurationSpace,
  configuration: Configuration = { servers: 3 },
): Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] } {
  const shortSpace = { ...space, base: { ...space.base, forMs: WARM_UP_MS } };
  const endings = fixedEndings.filter(({ outage }) => configuration.servers > 1 || !outage);
  return {
    scenarios: endings.map((idle) => simulationOf(shortSpace, { ...configuration, idle }).scenario),
    checkers: simulationOf(shortSpace, configuration).checkers,
    seeds: 1,
  };
}

/** Draws a configuration that ends idle. Its outages are of the kinds that the space allows. */
export function drawIdleConfiguration(space: ConfigurationSpace, random: Random): Configuration {
  const outages = ['follower', 'leader'].flatMap((node) => space.faults.flatMap((kind) => outagesOf(kind, node)));
  const drawOutage = (probability: number): Outage | undefined =>
    outages.length > 0 && random.chance(probability) ? random.pick(outages) : undefined;
  const outage = drawOutage(0.9);
  const laterOutage = drawOutage(0.5);
  const idle: IdleEnding = {
    busyMs: random.pick([30, 100, 400, 800]),
    quietMs: random.pick([0, 20, 100, 400]),
    ...(outage && { outage }),
    ...(laterOutage && { laterOutage }),
  };
  return { idle, ...drawConfiguration(space, random) };
}

function outagesOf(kind: FaultKind, node: FaultTarget): readonly Outage[] {
  if (kind === 'crash' || kind === 'pause') return [{ do: kind, node }];
  if (kind === 'one-way') return (['in', 'out'] as const).map((way) => ({ do: 'isolate', node, way }));
  return kind === 'isolate' ? [isolate(node)] : [];
}
