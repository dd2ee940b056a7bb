import { serversOf } from '../../cluster/run-conditions.ts';
import type { IdleEnding, Outage, Scenario, Workload } from '../../cluster/scenario.ts';
import type { SearchTarget } from '../../cluster/search/search-target.ts';
import { instantDisk } from '../../disk/disk.ts';
import type { FaultKind } from '../../fault-injection/fault-schedule.ts';
import { randomFor, type Random } from '../../kernel/random.ts';
import type { Milliseconds } from '../../node/node.ts';
import type { Simulated } from '../verbs/simulate.ts';
import { drawSubset } from './generators.ts';
import type { Rounds } from './rounds.ts';

/** The fields of a scenario, flattened so that each can be overridden separately. */
export interface Settings extends Omit<Scenario, 'name' | 'faults' | 'workload' | 'idle'>, Omit<Workload, 'command'> {
  /** Absent if the cluster takes no requests. */
  readonly command?: Workload['command'] | undefined;
  readonly checkers: readonly string[];
  readonly faults: readonly FaultKind[];
  readonly forMs: Milliseconds;
  readonly faultEveryMs: Milliseconds;
  /** Skips the liveness check, because correct code may stall under these settings. */
  readonly safetyOnly?: boolean;
}

/** One option of a dimension. A function also sees the settings of earlier dimensions, and can draw details. */
export type Level = Partial<Settings> | ((settings: Settings, random: Random) => Partial<Settings>);

/** Levels by the names that reports show. The first is the default, and the target of shrinking. */
export type Dimension = Readonly<Record<string, Level>>;

/** The clusters in which a solution must work. Each run draws a size, a subset of faults and one level per dimension. */
export interface ConfigurationSpace {
  /** Ascending. Repeat a size to make it more likely. */
  readonly servers: readonly number[];
  readonly faults: readonly FaultKind[];
  readonly base: Partial<Omit<Settings, 'servers' | 'faults'>>;
  readonly dimensions: Readonly<Record<string, Dimension>>;
  /** Needed for every search. */
  readonly reportOf?: SearchTarget['reportOf'];
  /** Needed for the searches that change the term, ballot, view or height. */
  readonly rounds?: Rounds;
}

/** A point in a space. The run's seed determines the schedule within it. */
export interface Configuration {
  readonly servers: number;
  readonly faults?: readonly FaultKind[];
  /** The names of the levels that replace their dimensions' defaults. */
  readonly levels?: readonly string[];
  /** Seeds the details that levels draw. */
  readonly variant?: number;
  readonly idle?: IdleEnding;
}

const defaults = { checkers: [], forMs: 1200, faultEveryMs: 300, everyMs: 80 } as const;
/** The size of run for which a task's message limit is chosen. */
const ordinaryRun = { servers: 4, forMs: 1200, everyMs: 80 } as const;

export function drawConfiguration(space: ConfigurationSpace, random: Random): Configuration {
  return {
    servers: random.pick(space.servers),
    levels: Object.values(space.dimensions).flatMap((dimension) => {
      const others = Object.keys(dimension).slice(1);
      const defaultShare = Math.max(2, others.length >> 1);
      // A negative index selects the default level, which is not listed.
      return others[random.between(-defaultShare, others.length - 1)] ?? [];
    }),
    faults: drawSubset(random, space.faults),
    variant: random.between(0, 255),
  };
}

/**
 * Builds the simulation of a configuration, for one seed. The task's limit on messages grows in proportion to the
 * configuration's size, length and load.
 */
export function simulationOf(space: ConfigurationSpace, configuration: Configuration): Simulated {
  const settings = settingsOf(space, configuration);
  const { checkers, faults, forMs, faultEveryMs, safetyOnly, settleWithinMs, mustAnswer = false, ...rest } = settings;
  const { command, everyMs, burst = 1, ...cluster } = rest;
  const owesProgress = settleWithinMs !== undefined && !safetyOnly;
  const idle = owesProgress ? configuration.idle : undefined;
  const scenario: Scenario = {
    name: describeConfiguration(settings, configuration.levels ?? [], idle),
    messageLimitFactor: relativeSize({ ...settings, forMs: forMs + (idle ? idle.busyMs + idle.quietMs : 0) }),
    ...cluster,
    faults: {
      kinds: faults,
      forMs,
      independent: true,
      episodes: faults.length === 0 ? 0 : Math.ceil(forMs / faultEveryMs),
    },
    ...(command && { workload: { command, everyMs, burst } }),
    ...(owesProgress && { settleWithinMs, mustAnswer, ...(idle && { idle }) }),
  };
  return { scenario, checkers, seeds: 1 };
}

function settingsOf(
  { base, dimensions }: ConfigurationSpace,
  { servers, faults = [], levels = [], variant = 0 }: Configuration,
): Settings {
  let settings: Settings = { ...defaults, ...base, servers, faults };
  const unused = new Set(levels);
  for (const [key, dimension] of Object.entries(dimensions)) {
    const name = levels.find((one) => one in dimension) ?? Object.keys(dimension)[0] ?? '';
    const level = dimension[name];
    unused.delete(name);
    settings = { ...settings, ...(typeof level === 'function' ? level(settings, randomFor(variant, key)) : level) };
  }
  if (unused.size > 0) throw new Error(`Unknown level, or a second level of one dimension: ${[...unused].join(', ')}.`);
  return settings;
}

/** Estimates the run's number of messages, as a multiple of an ordinary run's. */
function relativeSize({ servers, forMs, everyMs, burst = 1 }: Settings): number {
  const ratios = [
    (servers / ordinaryRun.servers) ** 2,
    forMs / ordinaryRun.forMs,
    (ordinaryRun.everyMs * burst) / everyMs,
  ];
  return Math.ceil(ratios.reduce((product, ratio) => product * Math.max(1, ratio), 1));
}

function describeConfiguration(
  { servers, faults, reactions }: Settings,
  levels: readonly string[],
  idle?: IdleEnding,
): string {
  const parts = [[servers === 1 ? 'a single server' : `${servers} servers`, ...levels].join(', ')];
  if (faults.length > 0) parts.push(`faults: ${[...new Set(faults)].join(', ')}`);
  if (idle) parts.push(describeIdleEnding(idle));
  return (parts.length > 1 || reactions ? parts : [...parts, 'no injected faults']).join('; ');
}

function describeIdleEnding({ outage, laterOutage }: IdleEnding): string {
  return [outage && describeOutage(outage), 'the clients stop', laterOutage && describeOutage(laterOutage)]
    .filter((step) => step !== undefined)
    .join(', then ');
}

function describeOutage(outage: Outage): string {
  const node = { leader: 'the leader', follower: 'a follower' }[outage.node] ?? outage.node;
  if (outage.do !== 'isolate') return `${node} ${outage.do === 'crash' ? 'crashes' : 'is paused'}`;
  return `${node} ${{ both: 'is cut off', in: 'receives nothing', out: 'reaches nobody' }[outage.way]}`;
}

/** Dimensions that suit most protocols. Levels that can prevent progress set `stabilizes`. */
export const commonDimensions = {
  links: {
    'ordinary links': {},
    'constant delays': { network: { delayMsMin: 5, delayMsMax: 5 } },
    'very fast links': { network: { delayMsMin: 1, delayMsMax: 2 } },
    'unreliable links': { network: { loss: 0.05, duplication: 0.1, late: 0.1 }, stabilizes: true },
    'many duplicates': { network: { duplication: 0.5, lateMsMax: 80 }, stabilizes: true },
    'slow links': { network: { delayMsMin: 10, delayMsMax: 70 }, stabilizes: true },
    'heavy loss': { network: { loss: 0.3 }, stabilizes: true },
    'very late messages': { network: { loss: 0.05, duplication: 0.2, late: 0.3, lateMsMax: 1200 }, stabilizes: true },
  },
  disks: {
    'fast disks': {},
    'instant writes': { disk: instantDisk },
    'slow disks': { disk: { writeMsMin: 5, writeMsMax: 15 }, stabilizes: true },
    'erratic disks': { disk: { writeMsMin: 0, writeMsMax: 60 }, stabilizes: true },
  },
  clocks: {
    'exact clocks': {},
    'drifting clocks': (settings, random) => ({
      clockRates: Object.fromEntries(serversOf(settings).map((id) => [id, random.pick([0.8, 0.9, 1, 1.1, 1.2])])),
    }),
  },
  length: {
    'a short run': {},
    // Large clusters get less time, so that runs cost about the same.
    'a long run': ({ servers }) => ({ forMs: Math.round(20_000 / Math.max(3, servers)) }),
  },
  faultRate: {
    'occasional faults': {},
    'frequent faults': { faultEveryMs: 80 },
    'lasting faults': { faultEveryMs: 900 },
  },
  load: {
    'steady requests': {},
    'rare requests': { everyMs: 700 },
    'heavy load': { everyMs: 20 },
    'bursts of requests': { everyMs: 500, burst: 12 },
  },
} as const satisfies Record<string, Dimension>;
